// What is particular to Go. The conformance suite in tests/libraries covers the rest.
package postrider

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"
)

func TestRefusesWhatEncodingWouldChange(t *testing.T) {
	for _, event := range []Event{
		{Type: "a", Payload: []byte("{}")},
		{Type: "a", Payload: &Raw{Data: []byte("{}")}},
		{Type: "a", Payload: &WithLifetime{1, "7d"}},
		{Type: "a", Payload: []any{WithLifetime{1, "7d"}}},
		{Type: "a", OrderingKey: "\xff"},
	} {
		if _, err := event.encode(); !errors.Is(err, ErrInput) {
			t.Errorf("%+v: %v", event, err)
		}
	}
}

func TestRawMessageIsNotCompacted(t *testing.T) {
	raw, err := serialize(json.RawMessage("[1, 2]"))
	if string(raw.Data) != "[1, 2]" || raw.ContentType != "application/json" {
		t.Errorf("%q, %v", raw, err)
	}
}

// overloaded calls itself, and then asks for a retry in an hour.
type overloaded func()

func (notify overloaded) RoundTrip(*http.Request) (*http.Response, error) {
	notify()
	return &http.Response{StatusCode: 503, Header: http.Header{"Retry-After": {"3600"}}, Body: http.NoBody}, nil
}

func testClient(t *testing.T, onRequest overloaded) *Client {
	client, err := NewClient("http://127.0.0.1", "hunter2", Options{MaxWait: time.Hour, Transport: onRequest})
	if err != nil {
		t.Fatal(err)
	}
	return client
}

func TestCancellingEndsAWaitAndKeepsTheKey(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	_, err := testClient(t, overloaded(cancel)).Publish(ctx, Event{Type: "a"})
	var failure *TransportError
	if !errors.Is(err, context.Canceled) || !errors.As(err, &failure) || len(failure.Keys) != 1 {
		t.Errorf("%#v", err)
	}
}

func TestPrintingHidesTheToken(t *testing.T) {
	for _, verb := range []string{"%v", "%+v", "%#v", "%s"} {
		if text := fmt.Sprintf(verb, testClient(t, nil)); strings.Contains(text, "hunter2") {
			t.Error(text)
		}
	}
}

func TestRetryAfterDoesNotOverflow(t *testing.T) {
	for digits := 4; digits < 30; digits++ {
		if wait := retryAfter(strings.Repeat("9", digits)); wait <= time.Hour {
			t.Errorf("%d digits: %v", digits, wait)
		}
	}
}
