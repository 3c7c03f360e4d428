package postrider

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"math/rand"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	maxResponse  = 16 << 20
	firstBackoff = 250 * time.Millisecond
)

var (
	retried      = []int{408, 429, 500, 502, 503, 504}
	visibleASCII = regexp.MustCompile(`^[!-~]+$`)
)

// Options limit each call of a [Client]. A zero field has its default.
type Options struct {
	// Attempts is the number of requests: 5 by default, at most 100.
	Attempts int
	// Timeout limits each request: 10 s by default, at most an hour.
	Timeout time.Duration
	// MaxWait limits each wait between them: 30 s by default, at most an hour.
	// A longer Retry-After ends the call.
	MaxWait time.Duration
	// Transport is [http.DefaultTransport] by default. Redirects are never followed.
	Transport http.RoundTripper
}

type transport struct {
	url     string
	token   func() string // a function, so that no fmt verb prints it
	options Options
	client  http.Client
}

func applyLimit[T int | time.Duration](name string, value *T, fallback, most T) error {
	if *value < 0 || *value > most {
		return invalid("%s must be from 0 to %v", name, most)
	}
	if *value == 0 {
		*value = fallback
	}
	return nil
}

func newTransport(base, token string, options Options) (*transport, error) {
	base, token = strings.TrimSpace(base), strings.TrimSpace(token)
	parsed, err := url.Parse(base)
	if err != nil || parsed.Scheme != "http" && parsed.Scheme != "https" || parsed.Hostname() == "" ||
		!visibleASCII.MatchString(base) || strings.ContainsAny(base, "@?#") {
		return nil, invalid("url must be http(s)://HOST[:PORT][/PATH]")
	}
	if !visibleASCII.MatchString(token) {
		return nil, invalid("token must be one word of visible ASCII")
	}
	if err := errors.Join(
		applyLimit("Attempts", &options.Attempts, 5, 100),
		applyLimit("Timeout", &options.Timeout, 10*time.Second, time.Hour),
		applyLimit("MaxWait", &options.MaxWait, 30*time.Second, time.Hour),
	); err != nil {
		return nil, err
	}
	return &transport{
		url:     strings.TrimRight(base, "/"),
		token:   func() string { return token },
		options: options,
		client: http.Client{
			Transport:     options.Transport,
			Timeout:       options.Timeout,
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
	}, nil
}

// send posts the same content until read accepts the body of a 2xx response.
func (t *transport) send(ctx context.Context, path string, body any, keys []string, read func([]byte) bool) error {
	content, err := json.Marshal(body)
	if err != nil {
		return err
	}
	for attempt, backoff := 1, firstBackoff; ; attempt, backoff = attempt+1, 2*backoff {
		err := t.post(ctx, path, content, keys, read)
		if err == nil || attempt == t.options.Attempts {
			return err
		}
		backoff = min(backoff, t.options.MaxWait)
		wait := backoff - time.Duration(rand.Float64()*float64(backoff/2))
		var rejection *APIError
		if errors.As(err, &rejection) {
			if !slices.Contains(retried, rejection.Status) || rejection.RetryAfter > t.options.MaxWait {
				return err
			}
			wait = max(wait, rejection.RetryAfter)
		}
		select {
		case <-time.After(wait):
		case <-ctx.Done():
			return &TransportError{keys, ctx.Err()}
		}
	}
}

func (t *transport) post(ctx context.Context, path string, content []byte, keys []string, read func([]byte) bool) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, t.url+path, bytes.NewReader(content))
	if err != nil {
		return &TransportError{keys, err}
	}
	request.Header.Set("Authorization", "Bearer "+t.token())
	request.Header.Set("Content-Type", "application/json")
	response, err := t.client.Do(request)
	if err != nil {
		return &TransportError{keys, err}
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, maxResponse))
	if err != nil {
		return &TransportError{keys, err}
	}
	if response.StatusCode/100 != 2 {
		var problem map[string]any
		_ = json.Unmarshal(body, &problem) // a proxy's error page leaves it nil
		rejection := newAPIError(response.StatusCode, problem, keys...)
		rejection.RetryAfter = retryAfter(response.Header.Get("Retry-After"))
		return rejection
	}
	if !read(body) {
		return &TransportError{keys, errors.New("the response is incomplete, or is not from Postrider")}
	}
	return nil
}

func retryAfter(header string) time.Duration {
	if date, err := http.ParseTime(header); err == nil {
		return max(0, time.Until(date))
	}
	// The result is 0 for other text, and saturates at a value that fits a Duration.
	seconds, _ := strconv.ParseUint(header, 10, 32)
	return time.Duration(seconds) * time.Second
}
