import { useResource } from "../../api/resource";
import { useSession } from "../../api/session";
import type { List } from "../../api/types";
import { Code } from "../../components/Code";
import { withQuery } from "../../lib/router";
import type { Field, Values } from "../form/fields";
import { valuesOfEndpoint, valuesOfSettings } from "./body";
import type { EndpointDetails } from "./model";

export interface Profile {
  name: string;
  default: boolean;
  fields: Partial<EndpointDetails>;
  /** What switching to it would set in the endpoint that was asked about. */
  changes?: Partial<EndpointDetails>;
}

interface ProfileList extends List<Profile> {
  removal_changes?: Partial<EndpointDetails>;
}

const systems = new Map([
  ["svix", "Svix"],
  ["shopware", "Shopware"],
  ["railhook", "Railhook deliveries"],
  ["railhook-forward", "Railhook forwarding"],
  ["outbox-relay", "Outbox relay"],
  ["gember", "Gember outbox"],
  ["shop", "shop (legacy)"],
  ["railhook-out", "railhook-out (legacy)"],
  ["railhook-in", "railhook-in (legacy)"],
  ["relay", "relay (legacy)"],
  ["messages", "messages (legacy)"],
]);

/**
 * Empty while they load. The portal cannot choose one, and gets its part of the
 * default profile without a name.
 */
export function useProfiles(): Profile[] {
  const { portal, endpoint_defaults: fields = {} } = useSession();
  const target = portal ? null : "/v1/profiles";
  const { data } = useResource<List<Profile>>(target, 0, { exact: true });
  return portal ? [{ name: "", default: true, fields }] : (data?.data ?? []);
}

/** The profiles, and the values that `endpoint` would have with each. */
export function useProfileSwitch(endpoint: EndpointDetails): {
  profiles: Profile[];
  valuesWith: (profile: string) => Values;
} {
  const { portal } = useSession();
  const { data } = useResource<ProfileList>(
    portal ? null : withQuery("/v1/profiles", { endpoint: endpoint.id }),
    0,
    { exact: true },
  );
  const profiles = data?.data ?? [];
  const valuesWith = (profile: string) => {
    const changes = profile
      ? profiles.find(({ name }) => name === profile)?.changes
      : data?.removal_changes;
    return valuesOfEndpoint({
      ...endpoint,
      ...changes,
      profile: endpoint.profile,
    });
  };
  return { profiles, valuesWith };
}

export function profileField(
  profiles: Profile[],
  values: Values,
  isNew: boolean,
): Field {
  const chosen = profiles.find(({ name }) => name === values.profile);
  return {
    name: "profile",
    label: "Profile",
    section: "Migration",
    options: {
      // Nothing can be chosen before its effect is known.
      ...((profiles.length > 0 || !values.profile) && { "": "None" }),
      ...Object.fromEntries(
        profiles.map(({ name }) => [name, systems.get(name) ?? name]),
      ),
    },
    hint: isNew
      ? "Choosing a profile fills in the settings that you leave unchanged, and adds its headers."
      : "Choosing another shows which settings it would change.",
    extra: isNew && chosen && (
      <Code text={JSON.stringify(chosen.fields)} label="Profile settings" />
    ),
  };
}

/** What the server fills in for a new endpoint of this kind and profile. */
export function profileDefaults(profiles: Profile[], values: Values): Values {
  const chosen = profiles.find(({ name }) => name === values.profile);
  const preset = profiles.find((one) => one.default && values.kind === "http");
  return {
    // The server adds the profile's headers to those of the form.
    ...valuesOfSettings({ ...chosen?.fields, headers: {} }),
    profile: preset?.name ?? "",
  };
}
