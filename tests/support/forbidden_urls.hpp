#pragma once

#include <string_view>

namespace postrider::testing {

// RELIABILITY 6.1, vectors 1 to 14: what nobody's endpoint may be. Each is
// refused when it is made or changed, and again where it is dialled.

/// What two readers could take differently: the parser refuses it.
inline constexpr std::string_view unreadable_urls[]{
    "http://127.1/",
    "http://127.0.1/",
    "http://0/", // 1, 2, 3: odd IPv4
    "http://2130706433/",
    "http://0x7f000001/",
    "http://0x7f.0.0.1/",
    "http://0x7f.1/",
    "http://0177.0.0.1/",
    "http://00000177.0.0.1/",
    "http://127.0.0.01/",
    "http://4294967297/",
    "http://256.0.0.1/",
    "http://1.2.3.4.5/",
    "http://1.2.3/",
    "http://127.0.0.1./",
    "http://127.0.0.1.",
    "http://0x/",
    "http://a.0x1f/",
    "http://[fe80::1%25lo]/",
    "http://[fe80::1%lo]/", // 6, 7: brackets
    "http://[fe80::1%25eth0]/",
    "http://[127.0.0.1]/",
    "http://[example.com]/",
    "http://[::1/",
    "http://::1/",
    "http://[::1]x/",
    "http://[::1]:/",
    "http://[v1.x]/",
    "http://example.com@127.0.0.1/",
    "http://example.com:80@127.0.0.1/", // 9
    "http://127.0.0.1#@example.com/",
    "http://example.com%40127.0.0.1/",
    "http://@example.com/",
    "http://example.com\\@127.0.0.1/",
    "http:\\\\127.0.0.1\\", // 10
    "http:/127.0.0.1/",
    "http:127.0.0.1/",
    "http:///127.0.0.1/",
    "//127.0.0.1/",
    "http://127\xe3\x80\x82"
    "0\xe3\x80\x82"
    "0\xe3\x80\x82"
    "1/", // 11
    "http://\xef\xbc\x91\xef\xbc\x92\xef\xbc\x97.0.0.1/",
    "http://\xe2\x91\xa0\xe2\x91\xa1\xe2\x91\xa6.0.0.1/",
    "http://-b\xc3\xbc"
    "cher.example/",
    "http://b\xc3\xbc-.example/",
    "http://lo%63alhost/",
    "http://%31%32%37.0.0.1/",
    "http://exam\xc2\xadple.com/",
    "http://exam\xe2\x80\x8bple.com/",
    "http://b\xc3\xbc\xc2\xad.example/",
    "http://127.0.0.1%00.example.com/",
    "http://127.0.0.1%0a.example.com/", // 12
    "http://exa\tmple.com/",
    "http://exa\rmple.com/",
    "http://exa\nmple.com/",
    "http://exa mple.com/",
    " http://127.0.0.1/", // the API trims these two, then checks the address
    "http://127.0.0.1/ ",
    "http://example.com:0/",
    "http://example.com:65536/", // 13
    "http://example.com:-1/",
    "http://example.com:80a/",
    "http://example.com:/",
    "http://example.com:022/",
    "http://example.com:99999999999999999999/",
    "file:///x",
    "gopher://127.0.0.1:6379/_x",
    "ftp://example.com/", // 14
    "ws://example.com/",
    "unix:/x",
    "data:,x",
    "javascript:x",
    "://example.com/",
    "",
    "example.com",
    "http://",
    "http://..",
    "http://a..b/",
    "http://a.b../",
    "http://.a/",
    "http://-a.example/",
    "http://a,b.example/",
    "https://hook.example.com/100%/x",
    "https://hook.example.com/%zz", // URL-05
    "amqp://u:p@169.254.169.254/",
    "http://h.example/a#",
    "http://h.example/\"",
    std::string_view{"http://a\0b.example/", 19}};

/// Well formed, and leading where nobody may call: the guard refuses it.
inline constexpr std::string_view inner_urls[]{
    "http://127.0.0.1/",
    "http://0.0.0.0/",
    "http://[::1]/",
    "http://[::]/",
    "http://[0:0:0:0:0:0:0:1]/",
    "http://[::ffff:127.0.0.1]/",
    "http://[::ffff:7f00:1]/",
    "http://[::127.0.0.1]/",
    "http://[::ffff:0:7f00:1]/",
    "http://[64:ff9b::7f00:1]/",
    "http://[64:ff9b:1::a9fe:a9fe]/",
    "http://[2002:7f00:1::1]/",
    "http://[2001:0:4136:e378:8000:63bf:80ff:fffe]/",
    "http://[fe80::1]/",
    "http://[fd00:ec2::254]/",
    "http://127.0.0.1?@example.com/",
    "http://[0:0:0:0:0:ffff:a9fe:a9fe]/",
    "http://[::169.254.169.254]/",
    "http://10.0.0.5/x",
    "http://172.16.0.1/",
    "http://192.168.1.1/",
    "http://169.254.169.254/latest/meta-data/",
    "http://100.100.100.200/",
    "http://168.63.129.16/",
    "http://[fd12:3456:789a::1]/",
    "http://[2002:a9fe:a9fe::1]/",
    "http://[64:ff9b::a9fe:a9fe]/",
    "https://224.0.0.1/",
    "http://255.255.255.255/",
    "http://[ff02::1]/",
    "http://[fec0::1]/",
    "http://[fd20:ce::254]/"};

/// Names that the public DNS does not have.
inline constexpr std::string_view local_urls[]{
    "http://localhost/",     "http://LOCALHOST./",
    "http://a.localhost/",   "http://localhost.localdomain/",
    "http://ip6-localhost/", "https://intranet/hook"};

/// Ports of other services, at a public address.
inline constexpr std::string_view port_urls[]{
    "http://example.com:22/",   "http://example.com:25/",
    "http://example.com:110/",  "https://example.com:5432/",
    "http://example.com:6379/", "http://example.com:11211/",
    "http://93.184.216.34:22/", "http://[2606:2800::1]:6379/"};

} // namespace postrider::testing
