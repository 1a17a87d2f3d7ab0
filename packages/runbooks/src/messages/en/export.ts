/** Limits of an export, and notes for its reader. */
export const exported = {
  'export.proofs-left-out': 'Checks between the steps are not included. Verify the result of each step.',
  'export.person': 'Manual steps in the guest are included as comments',
  'export.inside': 'Commands in the guest are started without waiting for them to finish. Run the steps one by one.',
  'export.secrets': 'Set {{names}} before use. Secrets are not exported.',
  'export.vmid-unchecked':
    'The script does not check whether backups or permissions of a removed guest refer to the new VMID. Enter a VMID before the export to have it checked.',
  'export.asks': 'The script asks for values that earlier steps return',
  'export.root-ticket': 'Some of these calls need a login session of root@pam. API tokens are refused.',
  'export.shell-left-out': 'Shell commands are included as comments: there is no API call for them',
  'export.elsewhere': 'Calls to another cluster or node are included as comments',
  'export.ansible-environment':
    'Set PVE_URL and PVE_TOKEN, and PVE_CA to a copy of /etc/pve/pve-root-ca.pem from any node',
  'export.nothing': 'This plan cannot be exported in this format',
  'export.state-cannot': 'Terraform and Pulumi describe a desired state, not actions. This plan cannot be exported.',
  'export.provider-environment':
    'Set PROXMOX_VE_ENDPOINT and PROXMOX_VE_API_TOKEN, and PROXMOX_VE_INSECURE=true for PVE’s own certificate',
  'export.import-by-hand':
    'First allow the content type “Import” on storage {{storage}}. The provider cannot change it.',
  'export.upgrades':
    'The guests install all package updates on first boot: the provider can turn this off only as root@pam',
  'export.python-environment':
    'Install proxmoxer and requests. Set PVE_URL and PVE_TOKEN, and PVE_CA to a copy of /etc/pve/pve-root-ca.pem from any node.',
  'export.ansible-collection':
    'Requires the collection community.proxmox, ansible-core 2.17 and proxmoxer 2.3 or newer, and requests. A second run changes nothing.',
  'export.through-steward':
    'This change decides as it goes, so the script starts it in Steward and waits for the result',
  'export.steward-token': 'Set STEWARD_URL and PVE_TOKEN',
  'export.needs-jq': 'The script needs curl and jq',
  'export.needs-ssh':
    'Set STEWARD_URL and PVE_PASSWORD: the script signs in as root@pam, because API tokens cannot use SSH access. With a second factor, use a schedule instead.',
  'export.terraform-part':
    'Add these attributes to the resource that describes the VM. Applied alone, they may reset its other settings: run “terraform plan” first.',
} as const
