type SignIn = { user: string; privileges: Record<string, number> }

export const allPrivileges = { 'Sys.Modify': 1, 'VM.Audit': 1, 'Permissions.Modify': 1 }

/** A session with one sign-in for each of the clusters `c0`, `c1` and so on. It passes the checks for `Sys.Modify`. */
export function fakeRequestAuth(...signIns: SignIn[]) {
  const roles = [{ roleid: 'Administrator', privs: Object.keys(allPrivileges).join() }]
  const clusters = signIns.map(({ user, privileges }, index) => ({
    user,
    record: { id: `c${index}`, reading: 'token' },
    userAccess: new Map([[user, { permissions: { '/': privileges } }]]),
    clusterView: () => null,
    api: () => ({ call: async (name: string) => ({ data: name === 'roles' ? roles : { '/': privileges } }) }),
  }))
  const holders = new Map(clusters.map((cluster) => [cluster.record.id, { cluster, user: cluster.user }]))
  return {
    session: () => ({ holders }),
    settled: () => clusters,
    ticket: (_: unknown, id: string) => holders.get(id),
    requireSettings: () => ({}),
    requireAllSettings: () => ({}),
  }
}
