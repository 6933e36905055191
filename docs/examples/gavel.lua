-- A Wireshark dissector for Gavel. Load it with "wireshark -X lua_script:gavel.lua", or copy it into the personal Lua
-- plugins folder. Newer versions ignore it if they run as root. It recognises Gavel on any UDP port. DatagramHeader and
-- MessageCodec define the layout.
local gavel = Proto("gavel", "Gavel")

local VERSION = 30
local MAGIC, SURVEY_MAGIC = 0x6A7E, 0x6A7F
local PREFIX_BYTES, HEADER_BYTES, FRAME_BYTES, FRAGMENT_BYTES = 20, 100, 13, 12
local COMPRESSED = 0x80000000 -- This bit of the fields' length says that the entries after them are compressed.
local FRAGMENT, ANNOUNCE, RESET, ENCRYPTED, REFUSAL = 2, 8, 32, 64, 128

local TYPES = {
  [1] = "Hello", [2] = "HelloReply", [3] = "Announce", [4] = "Lookup", [5] = "LookupReply", [6] = "Refused",
  [7] = "Heartbeat", [8] = "Probe", [9] = "ProbeReply", [10] = "ProbeRequest", [11] = "Verdict", [12] = "Goodbye",
  [13] = "Token", [14] = "Elected", [15] = "TokenAck", [16] = "ElectionStale", [17] = "Multicast", [18] = "Stability",
  [19] = "Prepare", [20] = "Promise", [21] = "PromiseRefused", [22] = "Fetch", [23] = "Fetched", [24] = "Append",
  [25] = "Held", [26] = "Mismatch", [27] = "SnapshotPiece", [28] = "Fenced", [29] = "JoinRequest", [30] = "Over",
  [31] = "Assign", [32] = "AssignReply", [33] = "ActiveReport", [34] = "NeedMember", [35] = "Replacement",
  [37] = "Finished", [41] = "Request", [42] = "Reply", [43] = "Attach", [44] = "Attached", [45] = "Detached",
  [46] = "Submit", [47] = "ResendFrom", [48] = "Answer", [49] = "Delivered", [50] = "DeliveredUpTo", [51] = "Notice",
  [52] = "Subscribe", [53] = "Status", [54] = "Traces", [55] = "Fault", [56] = "FaultReply", [57] = "CopyReport",
  [58] = "Recall", [59] = "Recalled", [60] = "WordWanted", [61] = "Word", [62] = "Overdue", [63] = "Unreachable",
  [64] = "PathCheck", [65] = "Relay", [66] = "Relayed", [67] = "Forgotten", [68] = "FaultSurvey",
  [69] = "FaultSurveyReply", [70] = "PreVote", [71] = "PreVoteReply", [72] = "Doubtful", [73] = "Recover",
  [74] = "LossQuery", [75] = "LossReply", [76] = "KeptDown", [77] = "CrowdReply", [78] = "MulticastAck",
  [79] = "TookOver", [80] = "Fitness", [120] = "ProcessCheck",
}

local function decimal(name, label) return ProtoField.uint64("gavel." .. name, label, base.DEC) end
local function hex(name, label) return ProtoField.uint64("gavel." .. name, label, base.HEX) end
local function flag(name, label, mask) return ProtoField.bool("gavel.flags." .. name, label, 8, nil, mask) end

local FLAGS = {
  flag("ack", "Acknowledges", 1), flag("fragment", "Fragment", FRAGMENT), flag("open", "Opens the link", 4),
  flag("announce", "Asks for an acknowledgement", ANNOUNCE), flag("answer", "Answers that request", 16),
  flag("reset", "Resets the link", RESET),
}
-- These follow the cluster's ID, and have eight bytes each.
local HEADER = {
  hex("checksum", "Checksum"), hex("sender", "Sender"), decimal("sender_incarnation", "Sender's incarnation"),
  hex("receiver", "Receiver"), decimal("receiver_incarnation", "Receiver's incarnation"), decimal("link", "Link"),
  decimal("sequence", "Sequence number"), decimal("ack_link", "Acknowledged link"),
  decimal("acked", "Acknowledged up to"), hex("ack_bitmap", "Further acknowledgements"),
  decimal("logical_time", "Logical time"),
}
local field = {
  version = ProtoField.uint8("gavel.version", "Protocol version"),
  flags = ProtoField.uint8("gavel.flags", "Flags", base.HEX),
  cluster = hex("cluster", "Cluster"),
  type = ProtoField.uint8("gavel.type", "Message", base.DEC, TYPES),
  group = hex("group", "Group"),
  json = ProtoField.string("gavel.fields", "Fields"),
  epoch = decimal("epoch", "Epoch"),
  candidate = ProtoField.string("gavel.candidate", "Candidate"),
  initiator = ProtoField.string("gavel.initiator", "Initiator"),
  leader = ProtoField.string("gavel.leader", "Leader"),
}
local all = {}
for _, fields in ipairs({ FLAGS, HEADER, field }) do
  for _, one in pairs(fields) do all[#all + 1] = one end
end
gavel.fields = all
local truncated = ProtoExpert.new("gavel.truncated", "Truncated", expert.group.MALFORMED, expert.severity.WARN)
gavel.experts = { truncated }

-- These messages have binary fields, not JSON. The value is the offset of the epoch, or false if there is none.
local BINARY = { Append = 0, Held = 0, Heartbeat = 24, TookOver = 0, Submit = false, Delivered = false, Status = false, Traces = false }

local function has(flags, mask) return math.floor(flags / mask) % 2 == 1 end

local function cut_short(tree)
  tree:add_proto_expert_info(truncated)
  return "Truncated"
end

-- Each of the following functions adds to the tree, and returns its text for the Info column.
local function json_fields(range, tree)
  local json, text = range:string(ENC_UTF_8), ""
  tree:add(field.json, range, json)
  local own = json:sub(2):gsub("%b{}", "") -- A nested view has an epoch too.
  for _, name in ipairs({ "candidate", "leader", "initiator" }) do
    local id = own:match('"' .. name .. '":"(%x+)"')
    if id then
      tree:add(field[name], range, id)
      text = text .. " " .. name .. "=" .. id:sub(1, 4)
    end
  end
  local epoch = own:match('"epoch":(%d+)') or own:match('"ledEpoch":(%d+)') or own:match('"promisedEpoch":(%d+)')
  if epoch then
    tree:add(field.epoch, range, UInt64.new(epoch))
    text = text .. " epoch=" .. epoch
  end
  return text
end

local function message(frame, parent)
  if frame:len() < FRAME_BYTES then return cut_short(parent) end
  local name, length = TYPES[frame(0, 1):uint()] or "Unknown", frame(9, 4):uint() % COMPRESSED
  if length > frame:len() - FRAME_BYTES then return cut_short(parent) end
  local tree = parent:add(field.type, frame(0, 1))
  tree:add(field.group, frame(1, 8))
  if BINARY[name] == nil and length > 0 then return name .. json_fields(frame(FRAME_BYTES, length), tree) end
  if BINARY[name] and BINARY[name] + 8 <= length then tree:add(field.epoch, frame(FRAME_BYTES + BINARY[name], 8)) end
  return name
end

local function fragment(data, tree)
  if data:len() <= HEADER_BYTES + FRAGMENT_BYTES then return cut_short(tree) end
  local offset, first = data(HEADER_BYTES + 8, 4):uint(), data(HEADER_BYTES + FRAGMENT_BYTES, 1)
  local text = "Fragment at byte " .. offset .. " of " .. data(HEADER_BYTES + 4, 4):uint()
  if offset > 0 then return text end
  tree:add(field.type, first)
  return text .. " (" .. (TYPES[first:uint()] or "Unknown") .. ")"
end

local function messages(data, tree)
  local texts, at = {}, HEADER_BYTES
  while at < data:len() do
    local length = at + 2 <= data:len() and data(at, 2):uint() or 0
    if length == 0 or at + 2 + length > data:len() then return cut_short(tree) end
    texts[#texts + 1] = message(data(at + 2, length), tree)
    at = at + 2 + length
  end
  return table.concat(texts, ", ")
end

local function datagram(data, tree)
  local flags = data(3, 1):uint()
  tree:add(field.version, data(2, 1))
  local flag_tree = tree:add(field.flags, data(3, 1))
  tree:add(field.cluster, data(4, 8))
  if has(flags, ENCRYPTED) then return "Encrypted" end
  if has(flags, REFUSAL) then return "Refusal of another version" end
  if data(2, 1):uint() ~= VERSION then return "Another protocol version" end
  if data:len() < HEADER_BYTES then return cut_short(tree) end
  for _, one in ipairs(FLAGS) do flag_tree:add(one, data(3, 1)) end
  for i, one in ipairs(HEADER) do tree:add(one, data(4 + 8 * i, 8)) end
  local route = string.format("%04x > %04x ", data(20, 2):uint(), data(36, 2):uint())
  if has(flags, FRAGMENT) then return route .. fragment(data, tree) end
  if data:len() > HEADER_BYTES then return route .. messages(data, tree) end
  if has(flags, RESET) then return route .. "Link reset" end
  return route .. (has(flags, ANNOUNCE) and "Request for an acknowledgement" or "Acknowledgement")
end

gavel:register_heuristic("udp", function(data, packet, root)
  local magic = data:len() >= 2 and data(0, 2):uint()
  if magic ~= SURVEY_MAGIC and (magic ~= MAGIC or data:len() < PREFIX_BYTES) then return false end
  local tree = root:add(gavel, data())
  local text = magic == SURVEY_MAGIC and "Survey of clusters" or datagram(data, tree)
  tree:append_text(": " .. text)
  packet.cols.protocol = "Gavel"
  packet.cols.info = text
  return true
end)
