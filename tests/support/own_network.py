"""Runs a script where only loopback exists, and DNS queries go to 127.0.0.1."""
import os
import subprocess
import sys
import tempfile

UNSHARE = ["unshare", "--net", "--mount"]
RESOLVER = {
    # Svix's Python tests expect the server to be in a container.
    "/etc/hosts": "127.0.0.1 localhost host.docker.internal\n",
    "/etc/resolv.conf": "nameserver 127.0.0.1\n",
}


def isolate(libc_uses_dns: bool = False) -> None:
    """Restarts the script in new namespaces, and returns inside them."""
    if not os.environ.pop("IN_OWN_NETWORK", ""):
        if subprocess.run([*UNSHARE, "true"], capture_output=True).returncode:
            print("needs root and network namespaces")
            sys.exit(77)
        os.execvpe(UNSHARE[0], [*UNSHARE, *sys.orig_argv],
                   os.environ | {"IN_OWN_NETWORK": "1"})
    subprocess.check_call(["ip", "link", "set", "lo", "up"])
    links = subprocess.check_output(["ip", "-brief", "link", "show", "up"])
    assert len(links.splitlines()) == 1, links
    hosts = "hosts: files dns\n" if libc_uses_dns else "hosts: files\n"
    for path, content in (*RESOLVER.items(), ("/etc/nsswitch.conf", hosts)):
        with tempfile.NamedTemporaryFile("w") as file:
            print(content, file=file, flush=True)
            subprocess.check_call(["mount", "--bind", file.name, path])
