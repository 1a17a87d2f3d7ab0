/** Compose's own rule for the name of a project. */
export const applicationNamePattern = /^[a-z0-9][a-z0-9_-]{0,99}$/
export const composeServicePattern = /^\w[\w.-]{0,99}$/
