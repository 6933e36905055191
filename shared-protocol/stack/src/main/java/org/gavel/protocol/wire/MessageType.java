package org.gavel.protocol.wire;

/** The kind of a message of the stack: one byte on the wire, stable for ever. */
public enum MessageType implements WireType {
    HELLO(1, Message.Hello.class),
    HELLO_REPLY(2, Message.HelloReply.class),
    ANNOUNCE(3, Message.Announce.class),
    REFUSED(6, Message.Refused.class),
    HEARTBEAT(7, Message.Heartbeat.class),
    PROBE(8, Message.Probe.class),
    PROBE_REPLY(9, Message.ProbeReply.class),
    PROBE_REQUEST(10, Message.ProbeRequest.class),
    VERDICT(11, Message.Verdict.class),
    GOODBYE(12, Message.Goodbye.class),
    TOKEN(13, Message.Token.class),
    ELECTED(14, Message.Elected.class),
    TOKEN_ACK(15, Message.TokenAck.class),
    ELECTION_STALE(16, Message.ElectionStale.class),
    MULTICAST(17, Message.Multicast.class),
    STABILITY(18, Message.Stability.class),
    PREPARE(19, Message.Prepare.class),
    PROMISE(20, Message.Promise.class),
    PROMISE_REFUSED(21, Message.PromiseRefused.class),
    FETCH(22, Message.Fetch.class),
    FETCHED(23, Message.Fetched.class),
    APPEND(24, Message.Append.class),
    HELD(25, Message.Held.class),
    MISMATCH(26, Message.Mismatch.class),
    SNAPSHOT_PIECE(27, Message.SnapshotPiece.class),
    FENCED(28, Message.Fenced.class),
    DOUBTFUL(72, Message.Doubtful.class),
    JOIN_REQUEST(29, Message.JoinRequest.class),
    OVER(30, Message.Over.class),
    SUBMIT(46, Message.Submit.class),
    RESEND_FROM(47, Message.ResendFrom.class),
    ANSWER(48, Message.Answer.class),
    DELIVERED(49, Message.Delivered.class),
    DELIVERED_UP_TO(50, Message.DeliveredUpTo.class),
    NOTICE(51, Message.Notice.class),
    SUBSCRIBE(52, Message.Subscribe.class),
    STATUS(53, Message.Status.class),
    TRACES(54, Message.Traces.class),
    FAULT(55, Message.Fault.class),
    FAULT_REPLY(56, Message.FaultReply.class),
    RECALL(58, Message.Recall.class),
    RECALLED(59, Message.Recalled.class),
    WORD_WANTED(60, Message.WordWanted.class),
    WORD(61, Message.Word.class),
    OVERDUE(62, Message.Overdue.class),
    UNREACHABLE(63, Message.Unreachable.class),
    PATH_CHECK(64, Message.PathCheck.class),
    RELAY(65, Message.Relay.class),
    RELAYED(66, Message.Relayed.class),
    FORGOTTEN(67, Message.Forgotten.class),
    FAULT_SURVEY(68, Message.FaultSurvey.class),
    FAULT_SURVEY_REPLY(69, Message.FaultSurveyReply.class),
    PRE_VOTE(70, Message.PreVote.class),
    PRE_VOTE_REPLY(71, Message.PreVoteReply.class),
    LOSS_QUERY(74, Message.LossQuery.class),
    LOSS_REPLY(75, Message.LossReply.class),
    KEPT_DOWN(76, Message.KeptDown.class),
    MULTICAST_ACK(78, Message.MulticastAck.class),
    TOOK_OVER(79, Message.TookOver.class),
    FITNESS(80, Message.Fitness.class),
    PROCESS_CHECK(120, Message.ProcessCheck.class),
    /** Stands for every message of the application, which has a {@link WireType} of its own. It is never sent. */
    APPLICATION(0, Message.OfApplication.class);

    private final int code;
    private final Class<? extends Message> record;

    MessageType(int code, Class<? extends Message> record) {
        this.code = code;
        this.record = record;
    }

    @Override
    public int code() {
        return code;
    }

    @Override
    public Class<? extends Message> record() {
        return record;
    }
}
