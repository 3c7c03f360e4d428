# shellcheck shell=bash
# Node.js and the npm packages of the tests and linters.

require_nodejs() {
  local version
  version=$(node --version 2>/dev/null) || version=none
  if ! [[ $version =~ ^v([0-9]+) && ${BASH_REMATCH[1]} -ge 26 ]] ||
    ! command -v npm >/dev/null; then
    echo "tests/run: the chosen suites need Node.js 26 or newer and npm on PATH" \
      "(found Node.js: $version)" >&2
    return 1
  fi
  echo "Node.js $version, npm $(npm --version)"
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
