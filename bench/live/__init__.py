"""The `live` part of bench/compare; see docs/comparison.md."""
