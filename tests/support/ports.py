"""Loopback ports for servers that cannot listen on port 0."""
import socket


def free_port(address: str = "127.0.0.1") -> int:
    """Reserves a port until this process ends, also while its server restarts.

    The port is bound but not listening: a server that sets SO_REUSEADDR can use
    it, and the kernel assigns it to no other socket.
    """
    reserved = socket.socket()
    reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    reserved.bind((address, 0))
    port: int = reserved.getsockname()[1]
    reserved.detach()
    return port


def free_ports(count: int) -> list[int]:
    return [free_port() for _ in range(count)]
