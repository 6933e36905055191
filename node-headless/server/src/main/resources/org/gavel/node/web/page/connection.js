import { open, sleep } from "./http.js";
import { LeanStream } from "./lean-stream.js";

/** A server sends a beat every 2 s. */
const SILENCE_MAX_MS = 5000;
const LATE_BEAT_MS = 2300;
/** A reconnection that is quicker than this is not worth a notice. */
const GRACE_MS = 2000;
/** After this many beats without the cluster or a sale, another server may know more. */
const POOR_BEATS_MAX = 3;

/** Keeps the sales up to date from the event stream of whichever server answers. */
export class Connection {
  /** @type {AbortController | undefined} */
  #run;
  #trustedUntilMs = Infinity;
  #heardAtMs = -Infinity;
  #failures = 0;
  #instance = "";
  #erasure = "";
  /** @type {Welcome | undefined} */
  #welcome;
  /** @type {LeanStream | undefined} The latest stream that a server has accepted. */
  #lean;
  #page;
  #onChange;

  /**
   * @param {Pick<Page, "servers" | "session" | "sales" | "news">} page
   * @param {() => void} onChange
   */
  constructor(page, onChange) {
    this.#page = page;
    this.#onChange = onChange;
  }

  get isOutOfDate() {
    return performance.now() > this.#trustedUntilMs && !this.#page.session.needsJoinCode;
  }

  /**
   * What an arriving guest sees and has to give. The stream is more up to date, but needs the join code.
   * @returns {Welcome}
   */
  get welcome() {
    const { servers, session } = this.#page;
    return (session.needsJoinCode ? undefined : this.#welcome) ?? servers.event ?? {};
  }

  /** Whether the stream has ended, or its beat is late. */
  get isQuiet() {
    return performance.now() - this.#heardAtMs > LATE_BEAT_MS;
  }

  /** @param {Lot} [lot] the lot that the guest has open, whose prices must come without delay */
  setOpenLot(lot) {
    this.#lean?.setOpenLot(lot);
  }

  /** A browser allows six connections to a host over all tabs, so a hidden tab must not hold one. */
  stop() {
    this.#run?.abort();
    this.#heardAtMs = -Infinity;
  }

  /** Starts a new stream, which first brings everything that the page has missed. */
  async restart() {
    const { servers, session, sales } = this.#page;
    this.stop();
    const { signal } = (this.#run = new AbortController());
    this.#trustedUntilMs = performance.now() + (sales.isLoaded ? GRACE_MS : SILENCE_MAX_MS);
    this.#failures = 0;
    servers.reconsider();
    while (!signal.aborted) {
      const server = await servers.choose();
      if (signal.aborted) return;
      this.#onChange();
      const isRefused = !!server && !session.needsJoinCode && (await this.#follow(server, signal));
      if (signal.aborted) return;
      this.#heardAtMs = -Infinity;
      servers.reconsider(server);
      if (!isRefused) this.#trustedUntilMs = Math.min(this.#trustedUntilMs, performance.now() + GRACE_MS);
      if (server && server !== servers.current) continue;
      // The random part spreads out the phones that have all lost the same server.
      await sleep(Math.min(2000, 200 * 2 ** this.#failures++) * (0.5 + Math.random()));
    }
  }

  /**
   * Reads one stream until it fails, or until the page moves to another server. It returns whether a server that
   * reaches the cluster has refused the credentials.
   * @param {string} server
   * @param {AbortSignal} signal
   */
  async #follow(server, signal) {
    const { servers, session, sales } = this.#page;
    this.#dropObsoleteSales();
    const after = [...sales.byId.values()].map((sale) => `${sale.saleId}:${sale.seq}`).join();
    const stream = new AbortController();
    const abort = () => stream.abort();
    signal.addEventListener("abort", abort);
    servers.addEventListener("move", abort, { signal: stream.signal });
    const watch = () => [setTimeout(() => servers.check(), LATE_BEAT_MS), setTimeout(abort, SILENCE_MAX_MS)];
    let watchdogs = watch();
    let isConnected = servers.event?.connected;
    let isRefused = false;

    try {
      const lean = new LeanStream(server, stream.signal);
      const path = `/events?descriptions=false&lean=${lean.id}` + (after && "&after=" + encodeURIComponent(after));
      const response = await open(server, path, session.credentials, stream.signal);
      if (response.status === 401 || response.status === 403) {
        // A refusal shows that the network works.
        isRefused = !!isConnected;
        if (isRefused) this.#trustedUntilMs = performance.now() + SILENCE_MAX_MS;
        sales.setMe(undefined);
        session.noteRefusal();
      }
      const reader = response.ok && response.body?.getReader();
      if (reader) this.#lean = lean;
      for (let poorBeats = 0; reader && poorBeats < POOR_BEATS_MAX;) {
        const { value } = await reader.read();
        if (!value || signal.aborted) break;
        this.#heardAtMs = performance.now();
        watchdogs.forEach(clearTimeout);
        watchdogs = watch();
        for (const { type, data } of lean.push(value)) {
          if (type === "beat") {
            isConnected = data.connected;
            poorBeats = this.#applyBeat(data) ? 0 : poorBeats + 1;
            if (this.#dropObsoleteSales()) abort();
          } else if (type === "sales") {
            if (isConnected) sales.keepOnly(data.saleIds, data.awaited);
          } else if (type === "me") {
            sales.setMe(data);
            session.confirm(data);
          } else if (type === "news") {
            this.#page.news.items = data;
          } else if (type === "prices" || type === "early") {
            if (!sales.applyPrices(data, type === "early")) abort();
          } else if (type === "sale" && !sales.apply(data)) {
            abort();
          }
          if (isConnected) this.#trustedUntilMs = performance.now() + SILENCE_MAX_MS;
        }
        this.#onChange();
      }
    } catch {
      // The caller tries again, whatever has broken the stream.
    }
    watchdogs.forEach(clearTimeout);
    signal.removeEventListener("abort", abort);
    abort();
    return isRefused;
  }

  /**
   * Forgets the sales if their sequence numbers no longer tell what has changed, and returns whether it did. A cluster
   * that is founded again uses the same numbers again, and an erasure changes the names without a new number.
   */
  #dropObsoleteSales() {
    const { servers, sales } = this.#page;
    const instance = servers.event?.instance || this.#instance;
    const erasure = servers.event?.erasure || this.#erasure;
    if (instance === this.#instance && erasure === this.#erasure) return false;
    [this.#instance, this.#erasure] = [instance, erasure];
    sales.keepOnly();
    return true;
  }

  /**
   * Returns whether the server reaches the cluster and every sale.
   * @param {Welcome & {connected: boolean, servers: string[], sales: SaleClock[], awaited?: string[]}} beat
   */
  #applyBeat(beat) {
    const { servers, sales } = this.#page;
    this.#failures = 0;
    for (const clock of beat.sales) sales.setClock(clock);
    if (!beat.connected) return false;
    this.#welcome = beat;
    servers.remember(beat.servers);
    if (servers.event) servers.event.erasure = beat.erasure;
    const ids = beat.sales.map((sale) => sale.saleId);
    sales.keepOnly(ids, beat.awaited);
    return !beat.awaited && [...sales.byId.values()].every((sale) => sale.connected || sale.state === "finished");
  }
}
