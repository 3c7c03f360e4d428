# shellcheck shell=bash
# The tests and linters run on Debian's Node.js and npm, which are the oldest
# that they support, even where newer ones are installed.

nodejs_folder=$PWD/build/tools/nodejs

# For a system whose `nodejs` package comes from another vendor. That package
# stays installed; Debian's are extracted into the build folder.
extract_debian_nodejs() (
  local version packages package root=()
  if [ "$(id -u)" != 0 ]; then root=(sudo -n); fi
  "${root[@]}" apt-get update >/dev/null || return
  version=$(apt-cache madison nodejs | awk '$3 ~ /dfsg/ && !found++ { print $3 }')
  mapfile -t packages < <(LC_ALL=C apt-get install --simulate --allow-downgrades \
    --no-install-recommends "nodejs=$version" npm |
    awk '$1 == "Inst" && $2 ~ /^(node-|npm$|libnode[0-9])/ { print $2 }')
  [ "${#packages[@]}" != 0 ] || return
  rm -rf "$nodejs_folder/root"
  mkdir "$nodejs_folder/root" && cd "$nodejs_folder/root" || return
  apt-get -o APT::Sandbox::User=root download "nodejs=$version" "${packages[@]}" \
    >/dev/null || return
  for package in ./*.deb; do dpkg-deb --extract "$package" . && rm "$package"; done

  # Debian's build reads its built-in modules from this fixed path.
  "${root[@]}" mkdir -p /usr/share/nodejs || return
  "${root[@]}" cp -rn usr/share/nodejs/{acorn,acorn-walk,cjs-module-lexer,undici} \
    /usr/share/nodejs
  printf '#!/bin/sh\nLD_LIBRARY_PATH="%s" exec "%s" "$@"\n' \
    "$(dirname "$PWD"/usr/lib/*/libnode.so.*)" "$PWD/usr/bin/node" >node
  chmod +x node && ./node --eval '' && ln -sf "$PWD/node" "$PWD/usr/bin/npm" ../bin
)

use_debian_nodejs() {
  mkdir -p "$nodejs_folder/bin"
  if [[ $(dpkg-query -W -f '${Version}' nodejs 2>/dev/null) == *dfsg* ]]; then
    ln -sf /usr/bin/node /usr/bin/npm "$nodejs_folder/bin"
  elif ! "$nodejs_folder/bin/node" --eval '' 2>/dev/null; then
    rm -f "$nodejs_folder"/bin/*
    if [ "${SKIP_PACKAGES-}" = 1 ] || ! extract_debian_nodejs; then
      echo "tests/run: Debian's Node.js is not available" >&2
      [ -z "${CI-}" ] || return 1
    fi
  fi
  PATH=$nodejs_folder/bin:$PATH
  echo "Node.js $(node --version), npm $(npm --version)"
}

# install_npm_packages FOLDER...: skips a folder whose package lists have not
# changed since its last installation.
install_npm_packages() {
  local folder stamp sum command
  for folder in "$@"; do
    stamp=$folder/node_modules/.installed
    sum=$(cat "$folder"/package*.json | sha256sum)
    if grep -qsxF "$sum" "$stamp"; then continue; fi
    command=(install --no-package-lock)
    if [ -f "$folder/package-lock.json" ]; then command=(ci); fi
    (cd "$folder" && npm "${command[@]}" --ignore-scripts --no-audit --no-fund \
      --loglevel=error)
    echo "$sum" >"$stamp"
  done
}
