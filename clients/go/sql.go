package postrider

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// ReceivedTable creates the table that [Claim] uses.
const ReceivedTable = `create table if not exists postrider_received (
  id text primary key, received_at timestamptz not null default now())`

// The lifetime is a setting. One statement changes and restores it, so that no
// other event can come between. Each step reads the row of the one before.
// Naming the column makes a database fail that would ignore the setting.
const withLifetime = `(
  with earlier as materialized (
    select current_setting('postrider.payload_lifetime', true) as setting,
           (cast(null as postrider.event)).payload_lifetime
  ), changed as materialized (
    select setting, set_config('postrider.payload_lifetime', $%d::text, true)
    from earlier
  ), published as materialized (select setting, %s as outcome from changed
  ), restored as materialized (
    select outcome,
           set_config('postrider.payload_lifetime', coalesce(setting, ''), true)
    from published
  ) select (outcome).* from restored)`

// argument binds every value as text, which no driver or query mode converts.
func argument(field string, position int) string {
	text := fmt.Sprintf("$%d::text", position)
	switch field {
	case "payload_base64":
		return "payload => decode(" + text + ", 'base64')"
	case "endpoint_ids":
		text = "array(select json_array_elements_text(" + text + "::json))"
	case "headers":
		text += "::jsonb"
	case "occurred_at", "deliver_at", "expires_at":
		text += "::timestamptz"
	}
	return field + " => " + text
}

func bind(fields map[string]any) (arguments []string, values []any, err error) {
	var names []string
	for name := range fields {
		names = append(names, name)
	}
	slices.Sort(names) // drivers cache prepared statements by their text
	for _, name := range names {
		text, isText := fields[name].(string)
		if !isText {
			encoded, err := json.Marshal(fields[name])
			if err != nil {
				return nil, nil, err
			}
			text = string(encoded)
		}
		values = append(values, text)
		arguments = append(arguments, argument(name, len(values)))
	}
	return arguments, values, nil
}

// Publish stores an event that is delivered if, and only if, the transaction commits.
func Publish(ctx context.Context, tx Tx, event Event) (result Published, err error) {
	if event.Tenant == "" {
		return result, invalid("tenant is required in SQL")
	}
	fields, err := event.encode()
	if err != nil {
		return result, err
	}
	delete(fields, "payload_lifetime")
	arguments, values, err := bind(fields)
	if err != nil {
		return result, err
	}
	function := "publish"
	if event.EndpointIDs != nil {
		function = "publish_to"
	}
	call := fmt.Sprintf("postrider.%s(%s)", function, strings.Join(arguments, ", "))
	if _, lifetime := event.splitPayload(); lifetime != "" {
		values = append(values, lifetime)
		call = fmt.Sprintf(withLifetime, len(values), call)
	}
	query := "select event::text, duplicate, deliveries from " + call + " as result"
	err = tx.scan(ctx, query, values, &result.ID, &result.Duplicate, &result.Deliveries)
	return result, err
}

// EnsureTenant creates the tenant if it is missing. The name may be empty.
func EnsureTenant(ctx context.Context, tx Tx, tenant, name string) (created bool, err error) {
	if err := errors.Join(checkText("tenant", tenant), checkText("name", name)); err != nil {
		return false, err
	}
	err = tx.scan(ctx, "select postrider.ensure_tenant($1::text, nullif($2::text, ''))",
		[]any{tenant, name}, &created)
	return created, err
}

// Claim records a delivery in [ReceivedTable], and returns false for a duplicate.
// It waits for any other open transaction that has claimed the same id.
func Claim(ctx context.Context, tx Tx, deliveryID string) (first bool, err error) {
	if deliveryID == "" {
		return false, invalid("the delivery id is empty")
	}
	if err := checkText("the delivery id", deliveryID); err != nil {
		return false, err
	}
	err = tx.scan(ctx, `with added as (insert into postrider_received (id) values ($1::text)
		on conflict do nothing returning 1) select exists (select from added)`,
		[]any{deliveryID}, &first)
	return first, err
}
