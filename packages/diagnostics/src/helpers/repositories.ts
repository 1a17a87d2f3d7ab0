import type { Repositories } from '../engine/rule-input.ts'

type Repository = Repositories['files'][number]['repositories'][number]

export const enabledRepositoriesOf = (repositories: Repositories): Repository[] =>
  repositories.files.flatMap((file) => file.repositories.filter((item) => Boolean(item.Enabled)))

/** Whether a repository provides PVE's own packages, from Proxmox or from a mirror. */
export const isPveRepository = (repository: Repository) =>
  (repository.Components ?? []).some((component) => /^(pve-(enterprise|no-subscription|test)|pvetest)$/.test(component))

/** Handles of standard repositories that are enabled, e.g. "enterprise", "ceph-squid-enterprise". */
export const enabledStandardRepositories = (repositories: Repositories) =>
  repositories['standard-repos'].filter((item) => Boolean(item.status)).map((item) => item.handle)
