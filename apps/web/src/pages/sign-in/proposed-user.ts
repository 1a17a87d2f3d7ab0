type User = { username: string; realm: string | null }

let proposed: (User & { cluster: string }) | null = null

/** The set-up has asked for this name already. It is forgotten when the page is loaded again. */
export function proposeUser(cluster: string, { username, realm }: User): void {
  proposed = { cluster, username, realm }
}

export const proposedUser = (cluster: string): User =>
  proposed?.cluster === cluster ? { username: proposed.username, realm: proposed.realm } : { username: '', realm: null }
