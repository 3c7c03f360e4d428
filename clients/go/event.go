// Package postrider publishes events to Postrider, and receives its webhooks.
package postrider

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"strings"
	"time"
	"unicode/utf8"

	"postrider/internal/wire"
)

// Raw is a payload that is already serialized.
type Raw struct {
	Data        []byte
	ContentType string // application/json if empty
}

// WithLifetime is a payload that is erased early. Pass it as an [Event]'s Payload.
type WithLifetime struct {
	Payload  any
	Lifetime string // "delivered", or a duration such as "7d"
}

// MarshalJSON fails, since the lifetime would be sent as data and not applied.
func (WithLifetime) MarshalJSON() ([]byte, error) {
	return nil, errors.New("WithLifetime must be the Payload itself, not a pointer or a part")
}

func (e Event) splitPayload() (payload any, lifetime string) {
	if wrapped, ok := e.Payload.(WithLifetime); ok {
		return wrapped.Payload, wrapped.Lifetime
	}
	return e.Payload, ""
}

// Event is what to publish. Apart from Payload, a field with its zero value is not sent.
type Event struct {
	// Tenant may be empty only over HTTP, with a tenant's API key.
	Tenant string
	Type   string
	// Payload is encoded by encoding/json, even a string, unless it is a [Raw] or a
	// [json.RawMessage]. A []byte is refused, since it would arrive in base64.
	Payload       any
	Key           string
	Kind          string   // "event" or "command"
	EndpointIDs   []string // nil means all subscribers; an empty slice is refused
	OrderingKey   string
	Headers       map[string]string
	CorrelationID string
	Producer      string
	SchemaVersion string
	Traceparent   string
	OccurredAt    time.Time
	DeliverAt     time.Time
	ExpiresAt     time.Time
}

// Published describes a stored event.
type Published struct {
	ID         string // a UUID from SQL and evt_… over HTTP; the API takes both
	Duplicate  bool
	Deliveries int
}

func checkText(field string, values ...string) error {
	for _, value := range values {
		if !utf8.ValidString(value) || strings.ContainsRune(value, 0) {
			return invalid("%s contains NUL or is not UTF-8", field)
		}
	}
	return nil
}

func serialize(payload any) (raw Raw, err error) {
	switch value := payload.(type) {
	case Raw:
		raw = value
	case json.RawMessage:
		raw.Data = value
	case []byte, *Raw:
		return raw, invalid("payload cannot be %T: pass a Raw", value)
	default:
		var buffer bytes.Buffer
		encoder := json.NewEncoder(&buffer)
		encoder.SetEscapeHTML(false)
		if err := encoder.Encode(value); err != nil {
			return raw, invalid("payload: %w", err)
		}
		raw.Data = bytes.TrimSuffix(buffer.Bytes(), []byte("\n"))
	}
	if raw.ContentType == "" {
		raw.ContentType = "application/json"
	}
	if wire.IsJSON(raw.ContentType) &&
		!(json.Valid(raw.Data) && utf8.Valid(raw.Data)) {
		return raw, invalid("payload must be JSON in UTF-8, or Raw with another content type")
	}
	return raw, nil
}

func formatTime(at time.Time) string {
	if at.IsZero() {
		return ""
	}
	return at.UTC().Format("2006-01-02T15:04:05.999999Z")
}

// encode returns the fields that are set, for both SQL and HTTP. The server checks
// their syntax and sizes.
func (e Event) encode() (map[string]any, error) {
	if e.Type == "" {
		return nil, invalid("type is required")
	}
	payload, lifetime := e.splitPayload()
	raw, err := serialize(payload)
	if err != nil {
		return nil, err
	}
	fields := map[string]any{"payload_base64": base64.StdEncoding.EncodeToString(raw.Data)}
	for field, value := range map[string]string{
		"tenant":           e.Tenant,
		"type":             e.Type,
		"content_type":     raw.ContentType,
		"key":              e.Key,
		"kind":             e.Kind,
		"ordering_key":     e.OrderingKey,
		"correlation_id":   e.CorrelationID,
		"producer":         e.Producer,
		"schema_version":   e.SchemaVersion,
		"traceparent":      e.Traceparent,
		"occurred_at":      formatTime(e.OccurredAt),
		"deliver_at":       formatTime(e.DeliverAt),
		"expires_at":       formatTime(e.ExpiresAt),
		"payload_lifetime": lifetime,
	} {
		if value != "" {
			fields[field] = value
			err = errors.Join(err, checkText(field, value))
		}
	}
	if e.EndpointIDs != nil {
		if len(e.EndpointIDs) == 0 {
			return nil, invalid("endpoint_ids must be nil or have at least one id")
		}
		fields["endpoint_ids"] = e.EndpointIDs
		err = errors.Join(err, checkText("endpoint_ids", e.EndpointIDs...))
	}
	if e.Headers != nil {
		fields["headers"] = e.Headers
		for name, value := range e.Headers {
			err = errors.Join(err, checkText("headers", name, value))
		}
	}
	return fields, err
}
