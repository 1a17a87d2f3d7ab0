const allow = { type: 'in', action: 'ACCEPT', enable: 1 }

/** Nextcloud keeps the lab out, and with it the one guest that needs its database. */
export const homeLabFirewalls = {
  datacenter: {
    options: { enable: 1 },
    rules: [
      { ...allow, macro: 'Ping', source: 'dc/home' },
      { ...allow, proto: 'tcp', dport: '9100', source: '192.168.1.129', comment: 'Metrics for Grafana' },
    ],
    aliases: [{ name: 'home', cidr: '192.168.1.0/24', comment: 'The home network' }],
    ipset: {
      admins: {
        entries: [
          { cidr: '192.168.1.20', comment: 'Desktop' },
          { cidr: '192.168.1.21', comment: 'Laptop' },
        ],
      },
      lab: { comment: 'Experiments and games', entries: [{ cidr: '192.168.1.130' }, { cidr: '192.168.1.133' }] },
    },
    groups: {
      web: {
        comment: 'A web server',
        entries: [
          { ...allow, macro: 'Web' },
          { ...allow, macro: 'SSH', source: '+dc/admins' },
        ],
      },
    },
  },
  'guest/105': {
    options: { enable: 1 },
    rules: [
      { ...allow, macro: 'Web' },
      { ...allow, macro: 'SSH', source: '+dc/admins' },
      { ...allow, action: 'DROP', source: '+dc/lab' },
      { ...allow, macro: 'MySQL', source: 'dc/home' },
      { ...allow, macro: 'Ping', source: 'dc/home', enable: 0 },
    ],
  },
}

/** The alias of the only rule was removed, and the firewall was never enabled. */
export const neglectedFirewalls = { datacenter: { rules: [{ ...allow, macro: 'SSH', source: 'dc/office' }] } }
