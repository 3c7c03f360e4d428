package main

import (
	"encoding/base64"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"

	"postrider"
)

type object = map[string]any

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

// native replaces the protocol's "$" objects.
func native(value any) any {
	switch value := value.(type) {
	case []any:
		for i := range value {
			value[i] = native(value[i])
		}
	case object:
		text, _ := value["value"].(string)
		switch value["$"] {
		case "raw":
			data := must(base64.StdEncoding.DecodeString(text))
			return postrider.Raw{Data: data, ContentType: value["content_type"].(string)}
		case "int":
			return must(strconv.ParseInt(text, 10, 64))
		case "float":
			return must(strconv.ParseFloat(text, 64))
		case "time":
			return must(time.Parse(time.RFC3339, text))
		case "uuid":
			return text
		}
		for name := range value {
			value[name] = native(value[name])
		}
	}
	return value
}

func textOf(value any) string {
	if value == nil {
		return ""
	}
	return fmt.Sprint(native(value))
}

func eventOf(fields object) (event postrider.Event) {
	for name, value := range fields {
		if name == "payload_lifetime" {
			continue
		}
		field := reflect.ValueOf(&event).Elem().FieldByNameFunc(func(field string) bool {
			return strings.EqualFold(field, strings.ReplaceAll(name, "_", ""))
		})
		switch target := field.Addr().Interface().(type) {
		case *string:
			*target = textOf(value)
		case *any:
			*target = native(value)
		case *time.Time:
			*target = native(value).(time.Time)
		case *[]string:
			*target = []string{}
			for _, item := range value.([]any) {
				*target = append(*target, textOf(item))
			}
		case *map[string]string:
			*target = map[string]string{}
			for header, item := range value.(object) {
				(*target)[header] = textOf(item)
			}
		}
	}
	if lifetime := textOf(fields["payload_lifetime"]); lifetime != "" {
		event.Payload = postrider.WithLifetime{Payload: event.Payload, Lifetime: lifetime}
	}
	return event
}

// outcome is a result or an error, as the protocol writes it.
func outcome(value any, err error) any {
	if err == nil {
		if event, ok := value.(postrider.Published); ok {
			return object{"id": event.ID, "duplicate": event.Duplicate, "deliveries": event.Deliveries}
		}
		return value
	}
	result := object{"error": "other", "message": err.Error()}
	var transport *postrider.TransportError
	var api *postrider.APIError
	switch {
	case errors.Is(err, postrider.ErrInput):
		result["error"] = "InputError"
	case errors.Is(err, postrider.ErrTransaction):
		result["error"] = "TransactionError"
	case errors.Is(err, postrider.ErrVerification):
		result["error"] = "VerificationError"
	case errors.As(err, &transport):
		result["error"], result["keys"] = "TransportError", transport.Keys
	case errors.As(err, &api):
		result["error"], result["keys"] = "ApiError", api.Keys
		result["status"], result["code"] = api.Status, api.Code
		if api.RetryAfter > 0 {
			result["retry_after"] = api.RetryAfter.Seconds()
		}
	}
	return result
}
