export const firewall = {
  'firewall-rule-invalid.title': 'Invalid firewall rule',
  'firewall-rule-invalid.says': '{{name}}: PVE skips an invalid firewall entry',
  'firewall-rule-invalid.says_datacenter': 'Datacenter: PVE skips an invalid firewall entry',
  'firewall-rule-invalid.detail_one':
    '“{{line}}” is skipped. Likely cause: its alias, IP set or security group was removed.',
  'firewall-rule-invalid.detail':
    '{{count}} entries are skipped, such as “{{line}}”. Likely cause: an alias, IP set or security group was removed.',
  'firewall-rule-invalid.cost':
    'Later rules or the policy decide instead. With nftables, a proxmox-firewall before 1.2.3 loads no new rules at all.',
  'firewall-rules-inactive.title': 'Firewall rules without effect',
  'firewall-rules-inactive.says': '{{name}} has firewall rules, but its firewall is off',
  'firewall-rules-inactive.says_datacenter': 'Firewall rules exist, but the datacenter firewall is off',
  'firewall-rules-inactive.says_card': '{{name}} has firewall rules, but {{nic}} does not use them',
  'firewall-rules-inactive.detail_one': '{{count}} enabled rule has no effect',
  'firewall-rules-inactive.detail': '{{count}} enabled rules have no effect',
  'firewall-rules-inactive.cost': 'Ports that seem to be protected are open',
} as const
