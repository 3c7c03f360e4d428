package postridertest

import (
	"bytes"
	"encoding/json"
	"time"

	"postrider"
	"postrider/internal/wire"
)

// Recorded is a published event. Its Payload is the decoded JSON of Body, with
// numbers as [json.Number], or nil for another content type.
type Recorded struct {
	postrider.Event
	ID              string
	ContentType     string
	Body            []byte
	PayloadLifetime string
}

// eventFields is postrider.Event with the names that the schema gives it.
type eventFields struct {
	Tenant        string
	Type          string
	Payload       any
	Key           string
	Kind          string
	EndpointIDs   []string `json:"endpoint_ids"`
	OrderingKey   string   `json:"ordering_key"`
	Headers       map[string]string
	CorrelationID string `json:"correlation_id"`
	Producer      string
	SchemaVersion string `json:"schema_version"`
	Traceparent   string
	OccurredAt    time.Time `json:"occurred_at"`
	DeliverAt     time.Time `json:"deliver_at"`
	ExpiresAt     time.Time `json:"expires_at"`
}

func decode(body []byte) (value any, ok bool) {
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.UseNumber()
	ok = json.Valid(body) && decoder.Decode(&value) == nil
	return value, ok
}

func parse(text string) ([]Recorded, error) {
	var rows []struct {
		eventFields
		ID          string
		ContentType string `json:"content_type"`
		Body        []byte `json:"payload_base64"`
		Lifetime    string `json:"payload_lifetime"`
	}
	if err := json.Unmarshal([]byte(text), &rows); err != nil {
		return nil, err
	}
	events := make([]Recorded, len(rows))
	for i, row := range rows {
		if wire.IsJSON(row.ContentType) {
			row.Payload, _ = decode(row.Body)
		}
		events[i] = Recorded{
			postrider.Event(row.eventFields), row.ID, row.ContentType, row.Body,
			row.Lifetime}
	}
	return events, nil
}
