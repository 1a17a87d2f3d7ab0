/** Backups need a password of some length, because they contain all of Steward's secrets. */
export const shortestBackupPassword = 8

export const backupPath = (id: string) => `/api/about/backups/${id}`

export const openApiPath = '/api/openapi.json'
