// The types that the page's modules share. Only the type checker reads this file; openapi.json explains the fields.

/**
 * What an arriving guest sees and has to give.
 * @typedef {object} Welcome
 * @property {string} [title]
 * @property {"none" | "phone" | "email" | "either"} [contact]
 * @property {boolean} [checkInClosed]
 * @property {string} [erasure] changes whenever the names are erased
 * @property {string} [language]
 * @property {NumberStyle} [numberStyle]
 */

/** @typedef {{group: string, decimal: string, currencyFirst: boolean, spaced: boolean}} NumberStyle */

/** @typedef {Welcome & ServerInfo} EventInfo */

/**
 * @typedef {object} ServerInfo
 * @property {string} version
 * @property {string} cluster
 * @property {string} [instance]
 * @property {boolean} secured
 * @property {boolean} connected
 * @property {string[]} servers
 */

/**
 * @typedef {object} MoneyStyle
 * @property {string} [currency]
 * @property {string[]} [spellings]
 * @property {boolean} [thousandths]
 * @property {number} [decimals]
 */

/**
 * @typedef {object} SaleClock
 * @property {string} saleId
 * @property {number} seq
 * @property {number} timeMs
 * @property {boolean} [clockRunning]
 * @property {boolean} [connected]
 */

/**
 * @typedef {object} SaleTerms
 * @property {string} title
 * @property {"live" | "timed" | "silent" | "single"} way
 * @property {"prepared" | "running" | "paused" | "finished"} state
 * @property {number} [premiumPermille]
 * @property {boolean} [takesMaximums]
 * @property {number} [plannedCloseMs]
 */

/** @typedef {SaleClock & SaleTerms & MoneyStyle & {lots?: LotFields[], complete?: boolean}} SaleEvent */

/**
 * A sale as the page keeps it. Its clock showed `timeMs` when the page's own clock showed `readAtMs`.
 * @typedef {SaleClock & SaleTerms & MoneyStyle & {lots: Map<string, Lot>, readAtMs: number}} Sale
 */

/**
 * @typedef {object} LotFields
 * @property {string} lot
 * @property {string} title
 * @property {string} [description] absent until it is loaded
 * @property {"waiting" | "open" | "sold" | "passed" | "withdrawn"} state
 * @property {boolean | null} [reserveMet]
 * @property {number} priceCents
 * @property {number} minimumCents
 * @property {number} bids
 * @property {boolean} [bidsAtLeast]
 * @property {string} [leaderName]
 * @property {number} [paddle]
 * @property {number} [calls]
 * @property {number} [endsAtMs]
 * @property {string} [seller]
 * @property {string} [category]
 * @property {number} [buyNowCents]
 * @property {number} [confirmAboveCents]
 * @property {{priceCents: number, sold: number, left?: number}} [fixedPrice]
 * @property {{sold: boolean, priceCents: number, toHighBidder: boolean, paddle?: number}} [correction]
 * @property {string} [picture]
 */

/**
 * A lot as the page keeps it. Every change replaces the object, and `key` is unique among all sales.
 * A lot whose prices are ahead of its sale has `early`, with their seq and the lot as it was at the sale's seq.
 * @typedef {LotFields & {sale: Sale, key: string, early?: {seq: number, before: Lot}}} Lot
 */

/**
 * Where the guest stands on a lot. "reserve" is the highest bid below the reserve, "bought" is for a lot with a fixed
 * price, "reassigned" is a win that the desk has given to another bidder, "partner" is the lead of another paddle on
 * the guest's bill, and "" is no part in the lot.
 * @typedef {"" | "winning" | "reserve" | "outbid" | "partner" | "won" | "lost" | "reassigned" | "unsold" | "cancelled"
 *   | "bought"} Standing
 */

/**
 * One item of the guest's news, as openapi.json describes it.
 * @typedef {object} NewsItem
 * @property {string} id
 * @property {string} kind
 * @property {string} [saleId]
 * @property {string} [lot]
 * @property {string} [title]
 * @property {number} [amountCents]
 * @property {number} [previousCents]
 * @property {number} [count]
 * @property {string} [currency]
 * @property {number} [decimals]
 * @property {boolean} [partner]
 * @property {boolean} [maximumSeen]
 */

/**
 * @typedef {object} HistoryLine
 * @property {string} kind
 * @property {number} [atMs]
 * @property {string} [name]
 * @property {number} [paddle]
 * @property {number} [amountCents]
 * @property {number} [count]
 * @property {boolean} [struck]
 * @property {boolean} [byMaximum]
 * @property {boolean} [byClerk]
 * @property {string} [reasonCode]
 */

/** @typedef {{total: number, missing: number, provisional?: boolean, lines: HistoryLine[], lastAttempt?: HistoryLine, exposedCents?: number}} LotHistory */

/** @typedef {{saleId: string, lot: string, title: string, priceCents: number, picture?: string, listedLot?: string}} Purchase */

/**
 * @typedef {object} Bill
 * @property {string} [currency]
 * @property {number} [decimals]
 * @property {Purchase[]} purchases
 * @property {{title: string, amountCents: number}[]} extras
 * @property {number} priceCents
 * @property {number} premiumCents
 * @property {number} totalCents
 * @property {number} paidCents
 * @property {number} balanceCents
 */

/**
 * @typedef {object} Me
 * @property {number} paddle
 * @property {string} name
 * @property {boolean} [blocked]
 * @property {{saleId: string, lot: string, maximumCents?: number, bought?: number}[]} lots
 * @property {Bill[]} [bills]
 * @property {number[]} [billPaddles]
 * @property {{saleId: string, lot: string}[]} [cancelledLots]
 * @property {boolean} [billsKnown]
 * @property {{parts: {text: string, link: boolean}[], reference: string}} [paymentNote]
 */

/**
 * @typedef {object} Guest
 * @property {string} token
 * @property {number} paddle
 * @property {string} name
 * @property {number} [sinceMs] when this phone got the token
 * @property {string} [instance] the event that last accepted the token
 * @property {string} [erasure] the latest erasure of names when the token was first accepted
 */

/**
 * @typedef {object} SavedSession
 * @property {Guest} [guest]
 * @property {Pick<Guest, "instance" | "erasure">} [refused]
 * @property {string} [joinCode]
 * @property {string} [proposedToken]
 * @property {string} [proposedName] the name that was sent with the proposed token
 * @property {string} [proposedContact]
 * @property {string[]} [formerTokens] the tokens of other paddles that this phone has used
 * @property {number} [signedOutAtMs]
 */

/** @typedef {{isRevoked: boolean, isErased: boolean}} Refused */

/**
 * A search for the guest's paddle that has found nothing at the living servers.
 * @typedef {object} FailedSearch
 * @property {string} name the name in use that started the search, or ""
 */

/** @typedef {{token?: string, joinCode?: string}} Credentials */

/** @typedef {"amountCents" | "maximumCents" | "buyNowCents"} BidKind */

/**
 * A bid that has no answer yet.
 * @typedef {object} PendingBid
 * @property {string} key the idempotency key
 * @property {string} token
 * @property {string} saleId
 * @property {string} lot
 * @property {string} title
 * @property {BidKind} kind
 * @property {number} cents
 * @property {number} [count] how many to buy of a lot with a fixed price
 * @property {MoneyStyle & {premiumPermille?: number}} money
 * @property {number} wantedAtMs when the guest last asked for it, by the phone's date, which also runs during sleep
 * @property {boolean} [isDismissed] set when the guest has chosen not to send it again
 */

/**
 * The answer to a bid, or a problem document.
 * @typedef {object} Answer
 * @property {string} [result]
 * @property {number} [seq]
 * @property {number} [priceCents]
 * @property {number} [minimumCents]
 * @property {number} [maximumCents]
 * @property {boolean} [winning]
 * @property {string} [reasonCode]
 * @property {string} [code]
 */

/**
 * What follows the "#" of an address. Only `sale`, `lot` and `view` stay in the address bar.
 * @typedef {object} Link
 * @property {string} [sale]
 * @property {string} [lot]
 * @property {string} [view]
 * @property {string} [join]
 * @property {string} [lang] the language that the guest has switched to
 * @property {string} [token]
 * @property {string} [read] the marks of the news that the guest has read at another address
 * @property {string} [since] when this phone got the token; a card's link has none
 * @property {string} [moved] set when the token is the one that this phone has just used at another address
 * @property {string} [home] the server to which a search for the guest's paddle returns
 * @property {string} [via] the servers that the search has yet to visit, separated by commas
 * @property {string} [name] the name in use that started the search
 * @property {string} [missing] set when the search has found no paddle
 */

/**
 * @typedef {object} Message
 * @property {"good" | "bad" | "warn" | "plain"} tone
 * @property {string} title
 * @property {string} [text]
 * @property {boolean} [isRefusal] the message is not carried along to other lots
 */

/**
 * The parts of the page that the views use.
 * @typedef {object} Page
 * @property {import("./servers.js").Servers} servers
 * @property {import("./session.js").Session} session
 * @property {import("./sales.js").Sales} sales
 * @property {import("./descriptions.js").Descriptions} descriptions
 * @property {import("./outbox.js").Outbox} outbox
 * @property {import("./revocations.js").Revocations} revocations
 * @property {import("./connection.js").Connection} connection
 * @property {import("./router.js").Router} router
 * @property {import("./dialog.js").Dialog} dialog
 * @property {import("./messages.js").Messages} messages
 * @property {import("./news.js").News} news
 * @property {import("./touch.js").Touch} touch
 * @property {import("./language.js").Language} language
 * @property {() => void} render
 */
