package postrider

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
)

// Delivery is one event as received. In a batch, Body is the item and Payload the
// event's payload in it. Otherwise both are the request body.
type Delivery struct {
	ID      string
	Body    []byte
	Payload []byte
}

// Verify returns the request's deliveries, in order, if any of the secrets signed it.
// Its timestamp must be within five minutes of the clock.
func Verify(secrets []string, headers http.Header, body []byte) ([]Delivery, error) {
	if len(secrets) == 0 {
		return nil, invalid("a secret is required")
	}
	var mismatch error
	for i, secret := range secrets {
		verifier, err := newVerifier(strings.TrimSpace(secret))
		if err != nil {
			return nil, invalid("a secret must be non-empty, with base64 after any whsec_")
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
		return []Delivery{{id, body, body}}, nil
	}
	deliveries, err := unpack(body)
	if err != nil {
		return nil, fmt.Errorf("%w: malformed batch: %w", ErrVerification, err)
	}
	return deliveries, nil
}

func newVerifier(secret string) (*standardwebhooks.Webhook, error) {
	encoded, isEncoded := strings.CutPrefix(secret, "whsec_")
	if !isEncoded {
		return standardwebhooks.NewWebhookRaw([]byte(secret))
	}
	key, err := base64.RawStdEncoding.DecodeString(strings.TrimRight(encoded, "="))
	if err != nil {
		return nil, err
	}
	return standardwebhooks.NewWebhookRaw(key)
}

// batchItem has the fields of every format. A RawMessage keeps the exact bytes.
type batchItem struct {
	ID              string          `json:"id"`
	WebhookID       string          `json:"webhookid"`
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
	if item.DataContentType == "" || jsonType.MatchString(item.DataContentType) {
		return data, nil
	}
	var text string
	err := json.Unmarshal(data, &text)
	return []byte(text), err
}

func unpack(body []byte) ([]Delivery, error) {
	var texts []json.RawMessage
	if err := json.Unmarshal(body, &texts); err != nil {
		return nil, err
	}
	if texts == nil {
		return nil, errors.New("expected an array")
	}
	deliveries := make([]Delivery, len(texts))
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
		deliveries[i] = Delivery{item.ID, text, payload}
	}
	return deliveries, nil
}
