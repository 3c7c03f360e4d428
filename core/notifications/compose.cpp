#include "core/notifications/compose.hpp"

#include "core/notifications/link.hpp"
#include "core/notifications/wording.hpp"

namespace postrider::mail {

namespace {

constexpr std::string_view default_mail_color = "#444444";

std::string mail_html_text(std::string_view text) {
  std::string out;
  for (const char c : single_line(text))
    if (std::string_view{"&<>\"'"}.find(c) != std::string_view::npos)
      out += "&#" + std::to_string(c) + ';';
    else
      out += c;
  return out;
}

/// Writes the same content as text and as HTML. Every argument is plain text.
class mail_body {
public:
  explicit mail_body(const portal_settings& brand)
      : color_{brand.color.empty() ? default_mail_color : brand.color} {
    html_ = "<!DOCTYPE html>\n<html lang=\"en\"><head><meta name=\"viewport\" "
            "content=\"width=device-width,initial-scale=1\"></head>\n<body "
            "style=\"font-family:"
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
  void advice(std::string_view text) {
    if (text.empty())
      return;
    text_ += "What to do: " + single_line(text) + "\n\n";
    html_ += R"(<p style="margin:8px 0"><strong>What to do:</strong> )"
             + mail_html_text(text) + "</p>\n";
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

void describe_notice(mail_body& body, const notice& one) {
  const auto text = word_notice(one);
  body.heading(text.headline);
  body.paragraph(text.happened);
  body.paragraph(text.kept);
  body.advice(text.advice);
  body.detail(endpoint_details(one));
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
  if (const auto unlisted = news.total() - news.notices.size())
    body.heading("And " + std::to_string(unlisted) + " more");
  if (!link.empty() && !is_link_per_endpoint(link))
    body.link("View your webhooks", expand_link(link, news.tenant, {}));
  const auto customer =
      mail_label(news.tenant_name.empty() ? news.tenant : news.tenant_name);
  body.detail("You get this mail as a webhook contact of " + customer
              + (customer.ends_with('.') ? "" : "."));
  body.finish(out);
  return out;
}

} // namespace postrider::mail
