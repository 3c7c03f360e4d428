#include "core/notifications/compose.hpp"

#include "core/notifications/link.hpp"
#include "core/timestamp.hpp"
#include "core/utf8.hpp"

#include <numeric>

namespace postrider::mail {

namespace {

constexpr std::size_t max_label_characters = 80;
constexpr std::string_view default_mail_color = "#444444";

struct notice_wording {
  std::string_view of_one;
  std::string_view of_many;
};
/// By `notice_kind`.
constexpr std::array<notice_wording, notice_kind_names.size()> notice_wordings{
    {{"was disabled", "disabled"},
     {"will be disabled", "about to be disabled"},
     {"is failing", "failing"},
     {"is blocked", "blocked"},
     {"recovered, but is failing again", "failing again"},
     {"has recovered", "recovered"}}};

std::string mail_label(std::string_view text) {
  const auto line = single_line(text);
  const auto start = first_code_points(line, max_label_characters);
  return std::string{start} + (start.size() < line.size() ? "…" : "");
}

std::string mail_time(std::chrono::sys_seconds time) {
  const auto text = format_time(time);
  return text.substr(0, 10) + ' ' + text.substr(11, 5) + " UTC";
}

std::string mail_html_text(std::string_view text) {
  std::string out;
  for (const char c : single_line(text))
    if (std::string_view{"&<>\"'"}.find(c) != std::string_view::npos)
      out += "&#" + std::to_string(c) + ';';
    else
      out += c;
  return out;
}

std::string notice_headline(const notice& one) {
  const auto name = one.description.empty()
                        ? one.origin
                        : '"' + mail_label(one.description) + '"';
  return "Webhook endpoint " + name + ' '
         + std::string{
             notice_wordings[static_cast<std::size_t>(one.kind)].of_one};
}

std::size_t notice_total(const digest& news) {
  return std::accumulate(news.counts.begin(), news.counts.end(),
                         std::size_t{0});
}

std::string digest_subject(const digest& news) {
  if (notice_total(news) == 1)
    return notice_headline(news.notices.front());
  std::string counts;
  for (std::size_t kind = 0; kind < news.counts.size(); ++kind)
    if (news.counts[kind] > 0)
      counts += (counts.empty() ? "" : ", ") + std::to_string(news.counts[kind])
                + ' ' + std::string{notice_wordings[kind].of_many};
  return "Webhook endpoints: " + counts;
}

/// Writes the same content as text and as HTML. Every argument is plain text.
class mail_body {
public:
  explicit mail_body(const portal_settings& brand)
      : color_{brand.color.empty() ? default_mail_color : brand.color} {
    html_ = "<!DOCTYPE html>\n<html lang=\"en\"><body style=\"font-family:"
            "sans-serif;line-height:1.5;color:#1f2328;background:#ffffff\">\n"
            "<div style=\"max-width:600px;margin:auto;padding:16px;"
            "overflow-wrap:anywhere;border-top:4px solid "
            + color_ + "\">\n";
  }

  void banner(std::string_view name, bool has_logo) {
    if (has_logo)
      html_ += R"(<img height="40" alt="" src="cid:)" + std::string{logo_id}
               + "\">\n";
    if (!name.empty())
      block("h1", "font-size:20px", name);
  }
  void heading(std::string_view text) {
    block("h2", "font-size:17px;margin:28px 0 8px", text);
  }
  void paragraph(std::string_view text) {
    if (!text.empty())
      block("p", "margin:8px 0", text);
  }
  void detail(std::string_view text) {
    block("p", "margin:8px 0;font-size:13px;color:#59636e", text);
  }
  void link(const std::string& label, const std::string& url) {
    text_ += label + ": " + single_line(url) + "\n\n";
    html_ += "<p><a style=\"display:inline-block;padding:6px 14px;color:"
             "#1f2328;border-radius:6px;text-decoration:none;border:2px solid "
             + color_ + "\" href=\"" + mail_html_text(url) + "\">"
             + mail_html_text(label) + "</a></p>\n";
  }

  void finish(message& into) const {
    into.text = text_.substr(0, text_.size() - 1);
    into.html = html_ + "</div></body></html>\n";
  }

private:
  void block(const std::string& tag, const char* style, std::string_view text) {
    text_ += single_line(text) + "\n\n";
    html_ += '<' + tag + " style=\"" + style + "\">" + mail_html_text(text)
             + "</" + tag + ">\n";
  }

  std::string color_;
  std::string text_;
  std::string html_;
};

/// Such as "At least 2 events are".
std::string affected_events(const notice& one) {
  return (one.more_affected ? "At least " : "") + std::to_string(one.affected)
         + (one.affected == 1 ? " event is" : " events are");
}

std::string recovery_text(const notice& one) {
  const std::string advice =
      R"( Choose "Send missed events" on the endpoint's page to get them.)";
  if (one.affected > 0)
    return affected_events(one) + " still missing." + advice;
  return one.more_affected ? "Older events may be missing." + advice
                           : "No failed event is left to send.";
}

void describe_notice(mail_body& body, const notice& one) {
  body.heading(notice_headline(one));
  body.paragraph(one.cause);
  if (one.kind == notice_kind::recovered)
    body.paragraph("It accepts deliveries again. " + recovery_text(one));
  else if (one.kind == notice_kind::failing_again)
    body.paragraph("You will get another mail if the new failures last.");
  else if (one.affected > 0)
    body.paragraph(affected_events(one) + " affected.");
  if (one.kind == notice_kind::disabling && one.disables_at)
    body.paragraph("Unless it recovers, it will be disabled on "
                   + mail_time(*one.disables_at) + " and get no more events.");
  body.paragraph(one.remedy);
  body.detail("Endpoint " + one.endpoint + " at " + one.origin
              + ". The problem began on " + mail_time(one.since) + '.');
}

} // namespace

message compose(const digest& news, const mailbox& from,
                const portal_settings& brand, std::string_view link,
                std::chrono::sys_seconds now) {
  message out;
  out.from = {from.name.empty() ? brand.name : from.name, from.address};
  out.to = news.address;
  out.subject = (brand.name.empty() ? "" : '[' + brand.name + "] ")
                + digest_subject(news);
  out.id = news.id;
  out.date = now;
  // Most mail programs do not show SVG.
  if (!brand.logo.starts_with("data:image/svg"))
    out.logo = brand.logo;

  mail_body body{brand};
  body.banner(brand.name, !out.logo.empty());
  for (const auto& one : news.notices) {
    describe_notice(body, one);
    if (is_link_per_endpoint(link))
      body.link("View the endpoint",
                expand_link(link, news.tenant, one.endpoint));
  }
  if (const auto unlisted = notice_total(news) - news.notices.size())
    body.heading("And " + std::to_string(unlisted) + " more");
  if (!link.empty() && !is_link_per_endpoint(link))
    body.link("View your webhooks", expand_link(link, news.tenant, {}));
  body.detail(
      "You get this mail as a webhook contact of "
      + mail_label(news.tenant_name.empty() ? news.tenant : news.tenant_name)
      + '.');
  body.finish(out);
  return out;
}

} // namespace postrider::mail
