package postrider

import (
	"net/http"
	"time"
)

// Programs may write these structs without field names, or convert them to their
// own. So they cannot gain a field: these conversions would stop compiling.
var (
	_ = Delivery(struct {
		ID            string
		Body, Payload []byte
	}{})
	_ = Raw(struct {
		Data        []byte
		ContentType string
	}{})
	_ = Published(struct {
		ID         string
		Duplicate  bool
		Deliveries int
	}{})
	_ = BatchResult(struct {
		Published
		Err error
	}{})
	_ = Options(struct {
		Attempts         int
		Timeout, MaxWait time.Duration
		Transport        http.RoundTripper
	}{})
	_ = TransportError(struct {
		Keys []string
		Err  error
	}{})
	_ = APIError(struct {
		Keys       []string
		Status     int
		Code       string
		Problem    map[string]any
		RetryAfter time.Duration
	}{})
	_ = Event(struct {
		Tenant, Type                     string
		Payload                          any
		Key, Kind                        string
		EndpointIDs                      []string
		OrderingKey                      string
		Headers                          map[string]string
		CorrelationID, Producer          string
		SchemaVersion, Traceparent       string
		OccurredAt, DeliverAt, ExpiresAt time.Time
	}{})
)
