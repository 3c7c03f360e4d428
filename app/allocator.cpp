// jemalloc options; the MALLOC_CONF environment variable overrides them.
//
// jemalloc keeps freed pages in the arena of the thread that allocated them.
// A burst of large payloads would stay resident in the API's arena while the
// reader loads them again into its own. Allocations of 128 KiB and more go to
// the shared oversize arena instead, which releases freed pages at once.
extern "C" {
const char* malloc_conf = "oversize_threshold:131072";
}
