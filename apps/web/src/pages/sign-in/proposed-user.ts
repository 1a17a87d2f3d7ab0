type User = { username: string; realm: string | null }

let proposed: (User & { cluster: string }) | null = null

/** Remembers the user name entered during setup, to prefill the sign-in form. It is forgotten on reload. */
export function proposeUser(cluster: string, { username, realm }: User): void {
  proposed = { cluster, username, realm }
}

export const proposedUser = (cluster: string): User =>
  proposed?.cluster === cluster ? { username: proposed.username, realm: proposed.realm } : { username: '', realm: null }
