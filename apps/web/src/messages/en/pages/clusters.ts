/** Strings for the page of all clusters. */
export const clusters = {
  online: '{{count}} online',
  onlineOf: '{{online}} of {{all}} online',
  signedOut: 'Not signed in to this cluster',
  signIn: 'Sign in',
  away: 'Unreachable for {{age}}',
} as const
