package postrider

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"postrider/internal/wire"
)

// Delivery is one event as received. In a batch, Body is the item and Payload the
// event's payload in it. Otherwise both are the request body.
type Delivery struct {
	ID      string
	Body    []byte
	Payload []byte
}

// TypedDelivery is a [Delivery] with its event's type.
type TypedDelivery struct {
	Delivery
	// Type is the event's type, or empty if the request does not have it. Outside
	// a batch it comes from a header that the signature does not cover.
	Type string
}

// Verify returns the request's deliveries, in order, if any of the secrets signed it.
// Its timestamp must be within five minutes of the clock.
func Verify(secrets []string, headers http.Header, body []byte) ([]Delivery, error) {
	typed, err := VerifyTyped(secrets, headers, body)
	if err != nil {
		return nil, err
	}
	deliveries := make([]Delivery, len(typed))
	for i, item := range typed {
		deliveries[i] = item.Delivery
	}
	return deliveries, nil
}

// VerifyTyped is like [Verify], and also returns each event's type.
func VerifyTyped(secrets []string, headers http.Header, body []byte) ([]TypedDelivery, error) {
	if len(secrets) == 0 {
		return nil, invalid("a secret is required")
	}
	var mismatch error
	for i, secret := range secrets {
		verifier, err := wire.Webhook(secret)
		if err != nil {
			return nil, invalid("%w", err)
		}
		if i == 0 || mismatch != nil {
			mismatch = verifier.Verify(body, headers)
		}
	}
	if mismatch != nil {
		return nil, fmt.Errorf("%w: %w", ErrVerification, mismatch)
	}
	// The id is signed. Content-Type and X-Postrider-Batch-Size are not.
	if id := headers.Get(standardwebhooks.HeaderWebhookID); !strings.HasPrefix(id, "bat_") {
		return []TypedDelivery{{Delivery{id, body, body}, headerType(headers)}}, nil
	}
	deliveries, err := unpack(body)
	if err != nil {
		return nil, fmt.Errorf("%w: malformed batch: %w", ErrVerification, err)
	}
	return deliveries, nil
}

// The attempt number's header reveals a custom delivery.header_prefix.
func headerType(headers http.Header) string {
	if eventType := headers.Get("X-Postrider-Event-Type"); eventType != "" {
		return eventType
	}
	var found []string
	for name := range headers {
		prefix, ok := strings.CutSuffix(strings.ToLower(name), "event-type")
		if ok && headers.Values(prefix+"attempt") != nil {
			found = append(found, headers.Get(name))
		}
	}
	if len(found) != 1 {
		return ""
	}
	return found[0]
}

// batchItem has the fields of every format. A RawMessage keeps the exact bytes.
type batchItem struct {
	ID              string          `json:"id"`
	WebhookID       string          `json:"webhookid"`
	Type            any             `json:"type"`
	EventName       string          `json:"event_name"`
	Payload         json.RawMessage `json:"payload"`
	PayloadBase64   []byte          `json:"payload_base64"`
	Data            json.RawMessage `json:"data"`
	DataBase64      []byte          `json:"data_base64"`
	DataContentType string          `json:"datacontenttype"`
}

func (item batchItem) payload() ([]byte, error) {
	data, decoded := item.Data, item.DataBase64
	if item.EventName != "" {
		data, decoded = item.Payload, item.PayloadBase64
	}
	if data == nil {
		return decoded, nil
	}
	if item.DataContentType == "" || wire.IsJSON(item.DataContentType) {
		return data, nil
	}
	var text string
	err := json.Unmarshal(data, &text)
	return []byte(text), err
}

func unpack(body []byte) ([]TypedDelivery, error) {
	var texts []json.RawMessage
	if err := json.Unmarshal(body, &texts); err != nil {
		return nil, err
	}
	if texts == nil {
		return nil, errors.New("expected an array")
	}
	deliveries := make([]TypedDelivery, len(texts))
	for i, text := range texts {
		var item batchItem
		if err := json.Unmarshal(text, &item); err != nil {
			return nil, err
		}
		if item.WebhookID != "" { // a CloudEvent's id is the producer's
			item.ID = item.WebhookID
		}
		if item.ID == "" {
			return nil, errors.New("an item has no id")
		}
		payload, err := item.payload()
		if err != nil {
			return nil, err
		}
		eventType := item.EventName
		if eventType == "" {
			eventType, _ = item.Type.(string)
		}
		deliveries[i] = TypedDelivery{Delivery{item.ID, text, payload}, eventType}
	}
	return deliveries, nil
}
