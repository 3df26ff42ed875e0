// Lists every export of @vivarium/server up to 48787fe. Removing one from the package fails the type check.
export type {
  AccessQuestion,
  CheckedTeam,
  Dashboard,
  DashboardOptions,
  TeamOptions,
  TeamServer,
} from '@vivarium/server';
export {
  Accounts,
  ApiTokens,
  accountName,
  checkTeam,
  explainAccess,
  isTokenName,
  PASSWORD_MIN,
  RIGHTS,
  readTeamFile,
  serveTeam,
  startDashboard,
} from '@vivarium/server';
