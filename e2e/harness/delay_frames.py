"""Usage: delay_frames.py INTERFACE INTERFACE ROUND_TRIP_MS

Passes frames between two interfaces late. Unlike a proxy it also delays handshakes and refusals, and unlike netem it
needs no kernel module.
"""

import collections
import select
import socket
import sys
import time

SOL_PACKET, PACKET_VNET_HDR, ETH_P_ALL = 263, 15, 3


def attach(interface):
    end = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(ETH_P_ALL))
    # This header keeps frames valid whose checksums and segmentation are offloaded.
    end.setsockopt(SOL_PACKET, PACKET_VNET_HDR, 1)
    end.bind((interface, 0))
    return end


left, right = attach(sys.argv[1]), attach(sys.argv[2])
one_way = float(sys.argv[3]) / 2000
queue = collections.deque()
print('ready', flush=True)
while True:
    wait = max(0, queue[0][0] - time.monotonic()) if queue else None
    for source in select.select([left, right], [], [], wait)[0]:
        frame, origin = source.recvfrom(70000)
        if origin[2] != socket.PACKET_OUTGOING:
            queue.append((time.monotonic() + one_way, right if source is left else left, frame))
    while queue and queue[0][0] <= time.monotonic():
        _, target, frame = queue.popleft()
        target.send(frame)
