// Runs the portal's verification code. Each program takes files that hold a
// request's headers, an empty line and its body, and prints a verdict for each.
import { fileURLToPath } from "node:url";

const packages = fileURLToPath(
  new URL("../clients/node_modules", import.meta.url),
);

// Debian has no package of the library, so tests/run installs it here.
const pythonWithLibrary = fileURLToPath(
  new URL("../../build/tools/interop/snippets/bin/python", import.meta.url),
);

const csharpPackages = (code) =>
  code.includes("BouncyCastle")
    ? "#:package BouncyCastle.Cryptography@*\n"
    : "";

/** `files` are written to an empty folder, where `command` is run by a shell. */
export const runners = {
  "Node.js": (code) => ({
    command: `ln -s '${packages}' . && node main.mjs`,
    files: {
      "main.mjs": String.raw`${code}
import { readFileSync } from "node:fs";
for (const file of process.argv.slice(2)) {
  const all = readFileSync(file);
  const end = all.indexOf("\n\n");
  const lines = all.subarray(0, end).toString().split("\n");
  const headers = Object.fromEntries(lines.map((line) => line.split("\t")));
  console.log(isAuthentic(all.subarray(end + 2), headers));
}`,
    },
  }),

  Python: (code) => ({
    command: code.includes("standardwebhooks")
      ? `'${pythonWithLibrary}' main.py`
      : "/usr/bin/python3 main.py",
    files: {
      "main.py": String.raw`${code}
import sys
for file in sys.argv[1:]:
    head, body = open(file, "rb").read().split(b"\n\n", 1)
    headers = dict(line.split("\t") for line in head.decode().split("\n"))
    print(str(is_authentic(body, headers)).lower())`,
    },
  }),

  PHP: (code) => ({
    command: "php main.php",
    files: {
      "main.php": String.raw`${code}
foreach (array_slice($argv, 1) as $file) {
    [$head, $body] = explode("\n\n", file_get_contents($file), 2);
    $lines = array_map(fn ($line) => explode("\t", $line), explode("\n", $head));
    echo json_encode(is_authentic($body, array_column($lines, 1, 0))), "\n";
}`,
    },
  }),

  Ruby: (code) => ({
    command: "ruby main.rb",
    files: {
      "main.rb": String.raw`${code}
ARGV.each do |file|
  head, body = File.binread(file).split("\n\n", 2)
  puts authentic?(body, head.split("\n").to_h { |line| line.split("\t") })
end`,
    },
  }),

  Go: (code) => ({
    command: "go mod init snippet && go mod tidy && go run .",
    files: {
      "snippet.go": code,
      "main.go": String.raw`package main
import ("fmt"; "net/http"; "os"; "strings")
func main() {
  for _, file := range os.Args[1:] {
    all, _ := os.ReadFile(file)
    head, body, _ := strings.Cut(string(all), "\n\n")
    headers := http.Header{}
    for line := range strings.SplitSeq(head, "\n") {
      name, value, _ := strings.Cut(line, "\t")
      headers.Set(name, value)
    }
    fmt.Println(isAuthentic([]byte(body), headers))
  }
}`,
    },
  }),

  Java: (code) => ({
    command: "java -XX:TieredStopAtLevel=1 Main.java",
    files: {
      "Webhooks.java": code,
      "Main.java": String.raw`void main(String[] files) throws Exception {
  for (var file : files) {
    var parts = Files.readString(Path.of(file)).split("\n\n", 2);
    var headers = new HashMap<String, String>();
    for (var line : parts[0].split("\n")) headers.put(line.split("\t")[0], line.split("\t")[1]);
    IO.println(Webhooks.isAuthentic(parts[1].getBytes("UTF-8"), headers::get));
  }
}`,
    },
  }),

  "C#": (code) => ({
    command: "dotnet run -p:PublishAot=false -p:UseAppHost=false main.cs --",
    files: {
      "main.cs": (csharpPackages(code) + code).replace(
        "static class",
        (rest) => String.raw`foreach (var file in args) {
  var parts = File.ReadAllText(file).Split("\n\n", 2);
  var headers = parts[0].Split("\n").Select(line => line.Split("\t")).ToDictionary(pair => pair[0], pair => pair[1]);
  var verdict = Webhooks.IsAuthentic(Encoding.UTF8.GetBytes(parts[1]), name => headers.GetValueOrDefault(name, ""));
  Console.WriteLine(verdict ? "true" : "false");
}
${rest}`,
      ),
    },
  }),
};
