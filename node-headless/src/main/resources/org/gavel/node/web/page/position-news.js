// Decides how a guest is notified when their position on a lot changes.

/**
 * The news for each change: the row is the position before, and the column the position after. A dash is no news.
 * "unseen" is a lot that this phone has no record of, as after a move to another address.
 */
const TABLE = `
             none      closed    winning   reserve   outbid    partner  won      lost       reassigned unsold    cancelled bought
  unseen     -         -         -         -         outbid    -        -        -          -          -         -         -
  none       -         -         winning   reserve   outbid    partner  won      lost       reassigned unsold    cancelled bought
  closed     -         -         again     again     reopened  partner  won      lost       reassigned unsold    cancelled bought
  winning    outbid    takenBack -         reserve   outbid    partner  won      lost       reassigned unsold    cancelled bought
  reserve    outbid    takenBack winning   -         outbid    partner  won      lost       reassigned unsold    cancelled bought
  outbid     -         -         again     again     -         partner  won      lost       reassigned unsold    cancelled bought
  partner    takenBack takenBack again     again     outbid    -        won      lost       reassigned unsold    cancelled bought
  won        undone    cancelled notYetWon notYetWon undone    reopened -        reassigned reassigned cancelled cancelled bought
  lost       reopened  -         again     again     reopened  partner  wonLater -          reassigned unsold    cancelled bought
  reassigned reopened  -         again     again     reopened  partner  wonLater -          -          unsold    cancelled bought
  unsold     reopened  -         again     again     reopened  partner  wonLater lost       reassigned -         cancelled bought
  cancelled  reopened  -         again     again     reopened  partner  wonLater lost       reassigned -         -         bought
  bought     cancelled cancelled notYetWon notYetWon undone    undone   won      reassigned reassigned cancelled cancelled -
`;

const [COLUMNS, ...ROWS] = TABLE.trim()
  .split("\n")
  .map((line) => line.trim().split(/ +/));

/**
 * Returns what to tell the guest, if anything.
 * @param {Position | undefined} before
 * @param {Position} after
 * @returns {News | undefined}
 */
export function newsOf(before, after) {
  if (before?.name === after.name) return newsOfAmounts(before, after);
  const [, ...cells] = ROWS.find(([name]) => name === (before?.name ?? "unseen")) ?? [];
  const news = /** @type {News | "-"} */ (cells[COLUMNS.indexOf(after.name)]);
  // A bid that takes the lead from the guest raises the price. If the price has not risen, a clerk has undone bids.
  const hasLed = before?.name === "winning" || before?.name === "reserve";
  if (hasLed && (news === "outbid" || news === "partner") && after.priceCents <= before.priceCents) return "takenBack";
  return news === "-" ? undefined : news;
}

/**
 * A guest's position can keep its name while they owe more or less.
 * @param {Position} before
 * @param {Position} after
 * @returns {News | undefined}
 */
function newsOfAmounts(before, after) {
  if (after.units !== before.units) return after.units > before.units ? "bought" : "fewer";
  return after.name === "won" && after.priceCents !== before.priceCents ? "wonLater" : undefined;
}

/**
 * Returns whether news stays true through a later change that has no news of its own. The stream reports an undo in
 * two steps, the lot first and the guest's part in it second.
 * @param {News} [news]
 */
export const outlastsPosition = (news) => news === "takenBack" || news === "undone";
