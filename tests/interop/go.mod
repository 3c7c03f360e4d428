// Pins the SDK whose own tests svix_go_test.py runs.
module postrider/interop

go 1.27

require (
	github.com/google/uuid v1.6.0
	github.com/jarcoal/httpmock v1.4.2
	github.com/svix/svix-webhooks v1.99.1
)
