// The stored bytes of codes, invoicers and messages never change.
#include "actors/market/core/codec.hpp"
#include "actors/market/domain/codes/voucher.hpp"
#include "actors/market/domain/invoices/invoicer.hpp"
#include "actors/market/domain/venues/venue.hpp"
#include "tests/support/golden.hpp"
#include "tests/support/source_folder.hpp"

namespace office_records_test {

using namespace usher;
using namespace usher::test;

const auto folder = testing::source_folder() / "tests/shows/golden_office";
const OrderId order = OrderId::parse("65a1f0c2b3d4e5f60718293a").value();
const UserId seller{"seller"};

void check_vouchers(std::set<std::string>& read) {
  const Voucher::Terms terms{ShowId{order.bytes()}, {}, {20}, {"Stalls"}, true, 1, 2, 3, 4, false};
  const Voucher::Reservation reservation{order, order, 5};
  check_golden_event<Voucher>(folder, "defined", Voucher::Defined{seller, "A", terms, 6}, read);
  check_golden_event<Voucher>(folder, "reserved", Voucher::Reserved{reservation}, read);
  check_golden_event<Voucher>(folder, "settled", Voucher::Settled{order, true}, read);
  check_golden_state<Voucher>(folder, "voucher", {seller, "A", terms, 6, 7, {reservation}}, read);
  const Voucher::State summary{seller, "A", terms, 6, 7, {}, 8, 9};
  check_golden_state<Voucher>(folder, "voucher", summary, read, [&](auto state, int schema) {
    return schema == 1 ? Voucher::State{seller, "A", terms, 6, 7, {reservation}} : state;
  });
}

void check_documents(std::set<std::string>& read) {
  const Invoicer::Details details{{"Theatre", "Bonn", "DE1"}, "T-", "Thanks", "UTC"};
  const DocumentLine line{1, "Hamlet", {-1'070}, {{1}, {2}, {-70}}};
  const Document document{order,        1,    {line}, 7'000, {"Ann"},       "T-1",    "Hamlet", 2,
                          Tender::cash, true, "T-2",  3,     details.party, "Thanks", "UTC"};
  const Invoicer::Series series{4, "B-", 5};
  check_golden_event<Invoicer>(folder, "details_set", Invoicer::DetailsSet{details}, read);
  check_golden_event<Invoicer>(folder, "issued", Invoicer::Issued{{document}, series, {}}, read);
  check_golden_event<Invoicer>(folder, "batch_finished", Invoicer::BatchFinished{}, read);
  check_golden_state<Invoicer>(folder, "invoicer", {details, series, {}, {document}}, read);
}

void check_halls(std::set<std::string>& read) {
  const Venue::State venue{{{HallId{order.bytes()}, "Barn", 80, ShopFileId{order.bytes()}}},
                           {"https://theatre.example"},
                           {{SeasonId{order.bytes()},
                             "Summer",
                             "Two plays",
                             true,
                             {ShowId{order.bytes()}},
                             {{"Stalls", {9'000}}},
                             7}},
                           true,
                           true};
  check_golden_event<Venue>(folder, "venue_changed", Venue::Changed{venue}, read);
  check_golden_state<Venue>(folder, "venue", venue, read);
  const Show::Lineage lineage{"root", 90};
  check_golden_event<Show>(folder, "plan_changed", Show::PlanAdopted{{{"A", 8, {}}}, {}, lineage},
                           read);
  check_golden_event<Voucher>(folder, "sibling_added",
                              Voucher::Defined{seller, "A", {}, 6, ShowId{order.bytes()}}, read);
}

TEST_CASE("codes and documents and messages match their golden files") {
  std::set<std::string> read;
  check_vouchers(read);
  check_documents(read);
  check_halls(read);
  const ShowMessage message{MessageId{order.bytes()}, "Parking", "Closed", 1};
  check_golden_event<Show>(folder, "announced", Show::Announced{message}, read);
  const StoredPicture picture{"0a1b", ShowId{order.bytes()}, true, 7};
  check_golden_event<Show>(folder, "picture_set", Show::PictureSet{picture, {"large", "small"}},
                           read);
  check_all_read(folder, read);
}

}  // namespace office_records_test
