"""A tiny auction, one server and four bidders, that writes a history for check-history.

    python3 auction.py mine.jsonl         the server takes one bid at a time
    python3 auction.py mine.jsonl race    it takes four: two bidders see the same price, and both get 'accepted'
    python3 auction.py mine.jsonl lossy   it loses some answers: a bidder repeats an accepted bid, and gets 'rejected'
"""
import json
import random
import socket
import socketserver
import sys
import threading
import time

race = "race" in sys.argv[2:]
lossy = "lossy" in sys.argv[2:]
history = open(sys.argv[1], "w", encoding="utf-8")
one_line = threading.Lock()


def write(**line):
    """A line a moment: just before a client asks, and just after it was answered."""
    with one_line:
        history.write(json.dumps({"time": time.time(), **line}) + "\n")


class Server(socketserver.ThreadingTCPServer):
    daemon_threads = True
    price, leader = 0, None
    bids_at_a_time = threading.Semaphore(4 if race else 1)

    def bid(self, who, amount):
        with self.bids_at_a_time:
            accepted = amount >= self.price + 1
            time.sleep(0.005)  # any other bid checked now still sees the old price
            if accepted:
                self.price, self.leader = amount, who
            return accepted, self.price


class Connection(socketserver.StreamRequestHandler):
    def handle(self):
        for line in self.rfile:
            who, amount = line.decode().split()
            accepted, price = self.server.bid(who, int(amount))
            if lossy and random.random() < 0.5:
                return  # The connection closes without an answer.
            self.wfile.write(f"{'accepted' if accepted else 'rejected'} {price}\n".encode())


def ask(address, request):
    """Repeats the request until it is answered."""
    while True:
        with socket.create_connection(address) as connection, connection.makefile("rw") as server:
            server.write(request + "\n")
            server.flush()
            answer = server.readline()
        if answer:
            return answer


def bidder(name, address):
    seen = 0
    for _ in range(6):
        amount = seen + random.randint(1, 3)
        write(client=name, type="invoke", op="bid", amount=amount)
        result, price = ask(address, f"{name} {amount}").split()
        seen = int(price)
        write(client=name, type="ok", result=result, price=seen)


write(type="terms", increment=1)
with Server(("127.0.0.1", 0), Connection) as auction:
    threading.Thread(target=auction.serve_forever, args=(0.01,), daemon=True).start()
    bidders = [threading.Thread(target=bidder, args=(n, auction.server_address)) for n in ("ana", "bo", "cy", "dan")]
    for b in bidders:
        b.start()
    for b in bidders:
        b.join()
    write(client="ana", type="ok", op="result", winner=auction.leader, price=auction.price)
    auction.shutdown()
history.close()
