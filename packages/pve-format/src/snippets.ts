/** Whether a VM has one of Steward's cloud-init files that install the guest agent at the first boot. */
export const installsAgentAtBoot = ({ cicustom = '' }: { readonly cicustom?: string }): boolean =>
  /:snippets\/steward-guest-agent(?:-\w+)?\.yaml/.test(cicustom)
