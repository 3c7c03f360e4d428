// Pins the SDK whose own tests svix_go_test.py runs.
module postrider/interop

go 1.21

require (
	github.com/google/uuid v1.6.0
	github.com/jarcoal/httpmock v1.3.1
	github.com/svix/svix-webhooks v1.99.1
)
