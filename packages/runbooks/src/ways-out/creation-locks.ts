export const creationLocks = new Set(['create', 'clone', 'import', 'restore'])
