package postridertest

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/big"
	"reflect"
	"slices"
	"strings"
	"time"

	"postrider"
	"postrider/internal/wire"
)

// TB matches *testing.T and *testing.B.
type TB interface {
	Helper()
	Fatalf(format string, values ...any)
}

// AssertPublished returns the first event that has every field that is set in
// want. If there is none, it ends the test with a list of all events.
//
// Payloads are compared as JSON values, and a [postrider.Raw] by its bytes.
func AssertPublished(t TB, db DB, want postrider.Event) Recorded {
	t.Helper()
	event, err := find(db, want)
	if err != nil {
		t.Fatalf("%v", err)
	}
	return event
}

func find(db DB, want postrider.Event) (Recorded, error) {
	var lifetime string
	if wrapped, ok := want.Payload.(postrider.WithLifetime); ok {
		want.Payload, lifetime = wrapped.Payload, wrapped.Lifetime
	}
	body, isRaw, err := bodyOf(want.Payload)
	if err != nil {
		return Recorded{}, fmt.Errorf("%w: payload: %w", postrider.ErrInput, err)
	}
	events, err := Published(context.Background(), db, Filter{})
	if err != nil {
		return Recorded{}, err
	}
	names := fieldsSetIn(want)
	listing := "nothing was published"
	if len(events) > 0 {
		listing = "published:"
	}
	for _, event := range events {
		if hasFields(event.Event, want, names) &&
			(lifetime == "" || event.PayloadLifetime == lifetime) &&
			(want.Payload == nil || hasPayload(event, body, isRaw)) {
			return event, nil
		}
		listing += "\n  " + describe(event.Event, names, event.PayloadLifetime, event.Body)
	}
	return Recorded{}, fmt.Errorf("no event matches %s\n%s",
		describe(want, names, lifetime, body), listing)
}

func bodyOf(payload any) (body []byte, isRaw bool, err error) {
	switch value := payload.(type) {
	case nil:
		return nil, false, nil
	case postrider.Raw:
		return value.Data, true, nil
	case []byte, *postrider.Raw:
		return nil, false, fmt.Errorf("pass a Raw instead of %T", value)
	}
	body, err = json.Marshal(payload)
	return body, false, err
}

func fieldsSetIn(event postrider.Event) (names []string) {
	fields := reflect.ValueOf(event)
	for _, field := range reflect.VisibleFields(fields.Type()) {
		if field.Name != "Payload" && !fields.FieldByName(field.Name).IsZero() {
			names = append(names, field.Name)
		}
	}
	return names
}

func fieldOf(event postrider.Event, name string) any {
	return reflect.ValueOf(event).FieldByName(name).Interface()
}

func hasFields(event, want postrider.Event, names []string) bool {
	return !slices.ContainsFunc(names, func(name string) bool {
		return !sameField(fieldOf(event, name), fieldOf(want, name))
	})
}

// sameField allows for what publishing changes.
func sameField(recorded, wanted any) bool {
	switch wanted := wanted.(type) {
	case time.Time:
		return wanted.Truncate(time.Microsecond).Equal(recorded.(time.Time))
	case []string:
		ids := slices.Clone(wanted)
		slices.Sort(ids)
		return slices.Equal(slices.Compact(ids), recorded.([]string))
	case map[string]string:
		return maps.Equal(wanted, recorded.(map[string]string))
	}
	return recorded == wanted
}

func hasPayload(event Recorded, body []byte, isRaw bool) bool {
	if isRaw {
		return bytes.Equal(event.Body, body)
	}
	recorded, ok := decode(event.Body)
	wanted, _ := decode(body)
	return ok && wire.IsJSON(event.ContentType) && sameJSON(recorded, wanted)
}

func sameJSON(a, b any) bool {
	switch a := a.(type) {
	case json.Number:
		b, _ := b.(json.Number)
		x, isNumber := new(big.Rat).SetString(string(a))
		y, ok := new(big.Rat).SetString(string(b))
		return a == b || isNumber && ok && x.Cmp(y) == 0
	case []any:
		b, ok := b.([]any)
		return ok && slices.EqualFunc(a, b, sameJSON)
	case map[string]any:
		b, ok := b.(map[string]any)
		return ok && maps.EqualFunc(a, b, sameJSON)
	}
	return a == b
}

func describe(event postrider.Event, names []string, lifetime string, body []byte) string {
	parts := []string{event.Type}
	if event.Tenant != "" {
		parts = append(parts, "Tenant="+event.Tenant)
	}
	for _, name := range names {
		if name != "Type" && name != "Tenant" {
			parts = append(parts, fmt.Sprintf("%s=%v", name, fieldOf(event, name)))
		}
	}
	if lifetime != "" {
		parts = append(parts, "Lifetime="+lifetime)
	}
	if len(body) > 500 {
		body = append(body[:500:500], "..."...)
	}
	if body != nil {
		parts = append(parts, "Payload="+strings.ToValidUTF8(string(body), "?"))
	}
	return strings.Join(parts, " ")
}
