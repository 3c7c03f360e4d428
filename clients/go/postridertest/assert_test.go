// What is particular to Go. The suite in tests/libraries covers the rest.
package postridertest

import (
	"context"
	"errors"
	"testing"
	"time"

	"postrider"
)

// events is a database that has recorded this JSON.
type events string

func (text events) Scan(dest ...any) error {
	*dest[0].(*string) = string(text)
	return nil
}

func (text events) db() DB {
	return DB{queryRow: func(context.Context, string, ...any) postrider.Row {
		return text
	}}
}

func TestAnyFieldCanBeExpected(t *testing.T) {
	db := events(`[{"type": "a", "endpoint_ids": ["a", "b"], "key": null,
		"headers": {"A": "b"}, "deliver_at": "2030-01-02T03:04:05.000006+00:00",
		"payload_lifetime": "7d", "content_type": "application/json",
		"payload_base64": "eyJOIjoxfQ=="}]`).db()
	at := time.Date(2030, 1, 2, 4, 4, 5, 6789, time.FixedZone("", 3600))
	AssertPublished(t, db, postrider.Event{
		Type: "a", EndpointIDs: []string{"b", "a", "b"}, DeliverAt: at,
		Headers: map[string]string{"A": "b"},
		Payload: postrider.WithLifetime{Payload: struct{ N int }{1}, Lifetime: "7d"}})
	for _, want := range []postrider.Event{
		{EndpointIDs: []string{"a"}}, {DeliverAt: at.Add(time.Microsecond)},
		{ExpiresAt: at}, {Headers: map[string]string{}},
		{Payload: postrider.WithLifetime{Lifetime: "1d"}},
		{Payload: struct{ N int }{2}},
	} {
		if _, err := find(db, want); err == nil {
			t.Errorf("%+v matched", want)
		}
	}
	_, err := find(db, postrider.Event{Payload: []byte(`{"N":1}`)})
	if !errors.Is(err, postrider.ErrInput) {
		t.Errorf("bytes as the payload: %v", err)
	}
}
